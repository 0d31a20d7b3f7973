# The host after a password from a command is still checked.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  report:
    image: example/report:1.0
    entrypoint: [/bin/sh, -c, 'export DSN="postgresql://shop:$$(cat /run/secrets/db)@db:5432/shop" && exec report']
    networks: [front]
  db:
    image: example/db:1.0
    networks: [back]
networks: {front: {}, back: {}}
END
run check; says 'no-common-network'
