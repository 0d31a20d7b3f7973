# A password in an env file gets the exact edit, the steps and the caveats of the service that gets it.
. "$LIB/lib.sh"
printf 'set -a; . ./.env; set +a\ndocker stack deploy -c stack.yml shop\n' > deploy.sh
echo 'DB_PASS=Vq7-mzT41kRw' > .env
echo 'QUEUE_PASSWORD=Hn3-xcB82pLd' > worker.env
put stack.yml <<'END'
services:
  db:
    image: postgres:17
    environment:
      - POSTGRES_PASSWORD=${DB_PASS}
    healthcheck: {test: 'PGPASSWORD=$$POSTGRES_PASSWORD psql -U postgres -c "select 1"'}
  one: {image: "example/worker:1.4", env_file: worker.env, command: [sh, -c, 'work --login "$$QUEUE_PASSWORD"']}
  two: {image: "example/worker:1.4", env_file: worker.env}
END
commit
run check -v; exits 1
says 'replace .POSTGRES_PASSWORD. with .POSTGRES_PASSWORD_FILE=/run/secrets/shop_db_pass.'
says 'the health check of .db. then has to read the file too'
says 'remove .DB_PASS. from this file'
says 'An existing database ignores a new value'
says 'the command of .one. then has to read the file too'; says 'give the secret to each service'; lacks 'command of .two.'
