# A stray byte in a variable that the stack doesn't use stops nothing, even if the stack has its name inside another one.
. "$LIB/lib.sh"

printf 'set -a\n. ./.env\nset +a\ndocker stack deploy -c stack.yml shop\n' > deploy.sh
printf 'NAME=J\xfcrgen\n' > .env
put stack.yml <<'YAML'
services:
  web:
    image: example/web:1.4
    environment: {SERVER_NAME: counter}
YAML
commit

run config
exits 0
says 'SERVER_NAME: counter'
