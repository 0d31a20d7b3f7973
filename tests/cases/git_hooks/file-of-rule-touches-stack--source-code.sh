# Only the source code changes, and no longer reads the paths of secrets.
. "$LIB/lib.sh"

printf 'docker build -t example/web:1.4 .\ndocker push example/web:1.4\ndocker stack deploy -c stack.yml shop\n' > deploy.sh
printf 'FROM python:3.13\nCOPY app.py /\n' > Dockerfile
put stack.yml <<'YAML'
services:
  web:
    image: example/web:1.4
    build: .
    environment: {DB_PASSWORD: /run/secrets/db_password}
    secrets: [db_password]
secrets:
  db_password: {external: true}
YAML
echo 'if value.startswith("/run/secrets/"): value = open(value).read()' > app.py
commit

echo 'print(value)' > app.py
hook app.py
says 'secret-path-as-value'
