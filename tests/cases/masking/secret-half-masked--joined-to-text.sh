# Docker puts a capability in upper case, and the last word of the secret is joined to other text.
. "$LIB/lib.sh"
printf 'services:\n  web:\n    image: example/web:1.4\n' > stack.yml
commit
echo '    cap_add: ["${TOKEN}NET_ADMIN"]' >> stack.yml
export TOKEN='QznPHgC7&Bb6n5wq&8ZJ7Kn7'
run diff HEAD -v --format json; says cap_add; lacks 'QznPHgC7|Bb6n5wq|8ZJ7Kn7'
