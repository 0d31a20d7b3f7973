# Only the content of a secret's file changes, from an instruction to a password.
. "$LIB/lib.sh"

put stack.yml <<'YAML'
services:
  web: {image: "example/web:1.4", secrets: [db_password]}
secrets:
  db_password: {file: ./db_password.txt}
YAML
echo 'change me before the deploy' > db_password.txt
commit

echo 'Rt5kQp93xVb7' > db_password.txt
run check --changed db_password.txt
says 'secret-file-tracked'
