# `postgres:latest` was version 16 in December 2023, and that version keeps its data at the old path.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' | put deploy.sh
put stack.yml <<'END'
services:
  web: {image: 'example/web:1.4'}
END
commit 'Add the shop'
cat >>stack.yml <<'END'
  db:
    image: postgres:latest
    deploy:
      placement: {constraints: [node.hostname == one]}
    environment:
      POSTGRES_PASSWORD: ${DB_PASSWORD:?}
    volumes: [/srv/db:/var/lib/postgresql/data]
END
GIT_COMMITTER_DATE=2023-12-12T12:00:00Z commit 'Add a database'
run diff --last 1
says 'this deploy would not have failed'; lacks 'PostgreSQL 18'

# The same commit fails if it is deployed today.
run diff HEAD~ HEAD
exits 1; says 'PostgreSQL 18 will not start'
