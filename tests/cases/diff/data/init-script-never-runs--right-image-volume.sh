# PostgreSQL 17 keeps its data in an anonymous volume below this mount, so each new task runs the scripts.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
echo 'select 1;' | put init/1.sql
put stack.yml <<'END'
services:
  db:
    image: postgres:17
    environment: {POSTGRES_HOST_AUTH_METHOD: trust}
    volumes: ["data:/var/lib/postgresql", "./init:/docker-entrypoint-initdb.d"]
volumes:
  data: {}
END
commit
echo 'select 2;' > init/1.sql
run diff HEAD
says db
lacks 'will not run on the existing data'
