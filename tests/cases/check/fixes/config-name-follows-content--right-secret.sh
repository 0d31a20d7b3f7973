# A hash in the name of a secret would allow guessing it, so the next name has none.
. "$LIB/lib.sh"
put deploy.sh <<< "docker stack deploy -c stack.yml shop"
put key.txt <<< "first"
put stack.yml <<END
services:
  web: {image: "example/web:1.4", secrets: [key]}
secrets:
  key: {file: ./key.txt, name: key.$(sha256sum key.txt | cut -c1-12)}
END
commit
put key.txt <<< "second"
run diff HEAD; says 'new name'; lacks "$(sha256sum key.txt | cut -c1-8)"
run check --new --fix
git diff --quiet stack.yml || fail "a plain fix has renamed the secret"
