# A repair takes nothing down.
. "$LIB/wiki.sh"
echo 'nodes: {m1: {role: manager, memory: 2G, labels: {db: "yes"}}}' > nodes.yml
sed -i 's/"redis:7.2"/&, deploy: {resources: {reservations: {memory: 8G}}}/' stack.yml
commit
sed -i s/8G/1G/ stack.yml
run diff HEAD; says 'is not running now'; lacks 'down for|downtime'
