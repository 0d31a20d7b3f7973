# Each of these amounts is about 2 GiB.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
echo 'nodes: {m1: {role: manager, cpus: 2, memory: 2G}}' > nodes.yml
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    environment: {JAVA_OPTS: -Xmx2070m}
    deploy: {resources: {reservations: {memory: 2080M}, limits: {memory: 2060M}}}
END
run plan; says 'no node has 2080 MiB.*has only 2048 MiB'
run check -v
says 'reserves 2080 MiB of memory, but its limit is 2060 MiB'
says 'can use 2070 MiB, but the memory limit is 2060 MiB'
says '2048 MiB'; lacks ' 2 GiB'
