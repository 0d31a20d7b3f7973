# With one node, each row would name the same node and the same failure.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.0"}, api: {image: "example/api:1.0", deploy: {replicas: 2}}}' | put stack.yml
echo 'nodes: {oak: {role: manager}}' | put nodes.yml
run plan; exits 0; says 'SERVICE TASKS DURING AN UPDATE shop_api'; says 'oak is the only node'; lacks 'oak.*oak|stays down|down until'
run plan --format markdown; says '\| service \| tasks \| during an update \| \|-'

echo 'nodes: {oak: {role: manager}, elm: {}}' | put nodes.yml
run plan; says 'TASKS NODES DURING AN UPDATE IF ONE NODE FAILS'
