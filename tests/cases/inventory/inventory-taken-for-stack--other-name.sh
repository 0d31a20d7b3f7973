# An inventory among the arguments gives the nodes, whatever it is called.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  app:
    image: example.org/app:1
    deploy: {resources: {reservations: {memory: 8G}}}
END
echo 'nodes: {alder: {role: manager, memory: 2GiB}}' > cluster.yml
for command in check plan; do run $command *.yml; exits 1; says '2 GiB'; lacks 'reject'; done
