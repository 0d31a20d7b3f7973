# The entrypoint of PostgreSQL exits if it cannot read its password.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' | put deploy.sh
put stack.yml <<'END'
services:
  db:
    image: postgres:17
    environment: {POSTGRES_PASSWORD_FILE: /run/secrets/db_password}
    secrets: [db_password]
secrets:
  db_password: {external: true}
END
commit
sed -i '/secrets: \[/d' stack.yml
run diff HEAD
exits 1; says 'db will restart and fail'; says 'does not have the secret file'
