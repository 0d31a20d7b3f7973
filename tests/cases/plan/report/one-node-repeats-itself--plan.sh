# With one node, its failure is described once.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.0"}, api: {image: "example/api:1.0", deploy: {replicas: 2}}}' | put stack.yml
echo 'nodes: {oak: {role: manager}}' | put nodes.yml
run plan; exits 0; once 'every service is down'; lacks 'quorum|stays down'
run plan --format markdown; says '\| oak \| 3 \| every service is down \|'

echo 'nodes: {oak: {role: manager}, elm: {}}' | put nodes.yml
run plan; says 'IF IT FAILS oak . no quorum'
