# The sections about failures describe the state after the failure, and fit in one table.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' >> deploy.sh
echo 'nodes: {boss: {role: manager}, birch: {}, cedar: {}}' | put nodes.yml
echo 'services: {web: {image: "example/web:1.4", deploy: {replicas: 2, placement: {constraints: [node.role == worker]}}}}' | put stack.yml
run plan --down birch --show nodes; says 'nodes after birch fails.* cedar .*web ×2'
{ echo services:; for n in $(seq 12); do echo "  service-with-a-long-name-$n: {image: 'example/web:1.4'}"; done; } | put stack.yml
run plan --show failures
[ "$(grep -c 'IF THIS FAILS' <<< "$stdout")" = 1 ] || fail 'there should be one table of failures'
echo 'nodes: {boss: {role: manager}}' | put nodes.yml
run plan --down boss; says 'every service will be down'; lacks 'quorum|keep running'
