# The advice to keep a config or an empty secret out of Git ends once Git ignores it, but not while Git still tracks it.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
echo 'password: Vq7-mzT41kRw' > app.yml
: > key.txt
put stack.yml <<'END'
services:
  api: {image: "example/api:1.4", configs: [app], secrets: [key]}
configs:
  app: {file: ./app.yml}
secrets:
  key: {file: ./key.txt}
END
commit
printf 'app.yml\nkey.txt\n' > .gitignore
run check -v; says 'keep its file out of Git'; says 'keep that out of Git'
git rm -q --cached app.yml key.txt
run check -v; says 'secret-in-config'; says 'write the secret into the file'; lacks 'out of Git'
