# `start-first` only harms an update, so the commit that creates the database is risky, but breaks nothing.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' | put deploy.sh
put stack.yml <<'END'
services:
  web: {image: 'example/web:1.4'}
END
commit 'Add the shop'
cat >>stack.yml <<'END'
  db:
    image: postgres:16.4
    deploy:
      placement: {constraints: [node.hostname == one]}
      update_config: {order: start-first}
    environment:
      POSTGRES_PASSWORD: ${DB_PASSWORD:?}
    volumes: [/srv/db:/var/lib/postgresql/data]
END
commit 'Add a database'
run diff --last 1
says '! [0-9a-f]+ Add a database'; says '2 copies'
