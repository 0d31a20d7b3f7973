# With many services, each still has its row.
. "$LIB/lib.sh"
{
    echo 'services:'
    for n in $(seq 40); do printf '  web%s:\n    image: example/web:1.0\n    environment: {MODE: "${MODE}"}\n' "$n"; done
} > stack.yml
echo 'MODE=live' > .env
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
commit
run plan; says 'web1 1 any node.* web7 1 any node'

echo 'nodes: {m1: {role: manager}}' | put nodes.yml
run plan; says 'web1 1/1 m1.* web7 1/1 m1'
