# The task that a stalled update leaves has its old reservation, and does not show that a new one fits.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
echo 'nodes: {m1: {role: manager, memory: 8GiB}, w1: {memory: 8GiB}}' > nodes.yml
put stack.yml <<'END'
services:
  search:
    image: example/search:1.4
    deploy: {replicas: 2, resources: {reservations: {memory: 256M}}}
END
commit
sed -i s/256M/9G/ stack.yml
run diff HEAD; exits 1; says 'update that cannot finish'; lacks '0 bytes|run 1 replica'
