# Another node would solve each of these problems, and nothing says that there is none.
. "$LIB/lib.sh"
put stack.yml <<'YAML'
services:
  web:
    image: example/web:1.0
    ports: [{target: 80, published: 80, mode: host}]
    deploy: {replicas: 2}
  api:
    image: example/api:1.0
    ports: [{target: 80, published: 81, mode: host}]
    deploy: {update_config: {order: start-first}}
YAML
for options in "" "--show all" "--down manager-1"; do
    for format in human markdown json; do
        run plan $options --format $format; exits 0; lacks '✗|❌|"bad"'
    done
done
run plan; verdict '!'; says 'your nodes might not be enough for shop_web'; says '! needs a spare node'
run plan --show nodes; says '1/2 .*! 1 pending'; says '! cannot finish'
run plan --format markdown; lacks 'if it fails|no quorum'; says 'your nodes are not known'

echo 'nodes: {m1: {role: manager}}' | put nodes.yml
run plan; exits 1; says '1/2 .*✗ 1 pending'; says '✗ cannot finish'
