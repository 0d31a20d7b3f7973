# A new service that cannot run is marked like other failures.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
END
put deploy.sh <<'END'
docker stack deploy -c stack.yml shop
END
echo 'nodes: {m1: {role: manager, cpus: 2, memory: 2G}}' > nodes.yml
commit
echo '  big: {image: "example/big:1", deploy: {resources: {reservations: {memory: 9G}}}}' >> stack.yml
run diff HEAD --format html; says 'class="bad">will be created, but 1 task cannot run'
