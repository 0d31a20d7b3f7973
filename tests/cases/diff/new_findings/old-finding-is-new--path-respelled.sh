# `./key.txt` and `key.txt` are the same file, and the advice names it as the user would type it.
. "$LIB/lib.sh"
put apps/shop/stack.yml <<'END'
services: {web: {image: "example/web:1", secrets: [key], deploy: {replicas: 2}}}
secrets: {key: {file: ./../keys/key.txt}}
END
echo 'Kx9-vTq27LmW-41hZp' | put apps/keys/key.txt
commit
sed -i 's,\./\.\./,../,' apps/shop/stack.yml
hook apps/shop/stack.yml; exits 0; says 'no new problems'
run check; exits 1; says 'git rm --cached apps/keys/key.txt`'
git rm -q --cached apps/keys/key.txt
run check; lacks secret-file-tracked
