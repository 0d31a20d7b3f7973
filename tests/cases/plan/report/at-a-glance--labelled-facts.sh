# Each fact about a failure has a line with a label, in a fixed order. A caller without tasks is not affected.
. "$LIB/costs.sh"
put stack.yml <<END
services:
  db: {image: example/db:1, deploy: {$(on oak)}}
  api: {image: example/api:1, environment: {DB_HOST: db}, deploy: {mode: global, $(route shop)}}
  idle: {image: example/api:1, environment: {DB_HOST: db}, deploy: {replicas: 0}}
  spread: {image: example/spread:1, deploy: {replicas: 3, placement: {max_replicas_per_node: 1}}}
  mail:
    image: example/mail:1
    ports: [{target: 25, published: 25, mode: host}]
    deploy: {mode: global, placement: {constraints: [node.hostname != ash]}}
END
run plan
says 'oak 4 routes affected: shop.example.org stays down: db also affects: api fewer tasks: spread ports closed here: 25 '
line ' +stays down: db'
run plan --format markdown; says '<br>stays down: db<br>also affects: api<br>'

for name in a b c; do
    echo "  $name: {image: example/api:1, deploy: {$(on oak), $(route $name)}}" >> stack.yml
done
echo "  d: {image: example/api:1, deploy: {$(on elm), $(route d)}}" >> stack.yml
run plan; says 'routes affected: 4 of 5 stays down: a, b, c, db '

echo "  gate: {image: traefik:v3.6, command: [--providers.swarm], volumes: ['/var/run/docker.sock:/var/run/docker.sock:ro'], deploy: {}}" >> stack.yml
run plan; says 'all routes down for [0-9]+s: gate '
sed -i "s/deploy: {}/deploy: {$(on oak)}/" stack.yml
run plan; says 'oak 8 all routes stay down: gate stays down: a, b, c, db '
