# With many services, equal rows are joined, and no sentence introduces a table that is not there.
. "$LIB/lib.sh"
{
    echo 'services:'
    for n in $(seq 40); do printf '  web%s:\n    image: example/web:1.0\n    environment: {MODE: "${MODE}"}\n' "$n"; done
} > stack.yml
echo 'MODE=live' > .env
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
commit
run plan; says 'shop_web1 and 39 more'; lacks 'this table|shop_web7'
run plan -v; says 'shop_web7'

echo 'nodes: {m1: {role: manager}}' | put nodes.yml
run plan; says '40 services have no problems'; lacks 'this table'
