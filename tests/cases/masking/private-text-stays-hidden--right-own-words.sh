# An ignored env file has many ordinary words. They must not turn into masks in the findings about other lines.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
echo .env > .gitignore
printf '%s\n' LOG_CHANNEL=stack CACHE_DRIVER=file STORAGE=/var/data DB_PORT=5432 QUEUE=sync MODE=global > .env
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    env_file: [.env]
  db:
    image: postgres:17
END
commit
run check --show all
says '/var/lib/postgresql/data'; lacks '\*\*\*'

# A finding about a line of that file keeps its own words too.
printf '%s\n' DB_PASSWORD_FILE=/run/secrets/signing DATABASE_URL=postgres://shop@localhost:5432/shop > .env
run check --show all
says '`secrets`'; says '`localhost`'
