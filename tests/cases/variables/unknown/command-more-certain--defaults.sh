# The deploy may set these variables. Tasks that find no node with their defaults fail no command.
. "$LIB/lib.sh"
echo 'nodes: {m1: {role: manager, memory: 1GiB}}' | put nodes.yml
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    deploy: {placement: {constraints: ["node.hostname == ${NODE:-main}"]}}
  api:
    image: example/api:1.4
    deploy: {resources: {reservations: {memory: "${MEMORY:-9G}"}}}
  jobs:
    image: example/jobs:1.4
    deploy: {replicas: "${COUNT:-3}", placement: {max_replicas_per_node: 1}}
END
commit
for command in check ports plan 'diff HEAD'; do run $command; exits 0; done
run plan; verdict '!'
sed -i 's/${MEMORY:-9G}/9G/' stack.yml
for command in check plan 'diff HEAD'; do run $command; exits 1; done
