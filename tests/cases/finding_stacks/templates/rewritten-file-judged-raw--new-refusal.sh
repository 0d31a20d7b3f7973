# Docker accepted the file as it stood, so a new refusal is an error, unless its step comes with it.
. "$LIB/lib.sh"
printf 'services:\n  web:\n    image: example/web:1.4\n' | put stack.yml
printf 'mold stack.yml\ndocker stack deploy -c stack.yml shop\n' > deploy.sh
commit
echo '    sidecars: [metrics]' >> stack.yml; git add -A
hook stack.yml; exits 1
run diff HEAD; exits 1
sed -i '1i inject stack.yml' deploy.sh; git add -A
hook stack.yml deploy.sh; exits 0; says inject
