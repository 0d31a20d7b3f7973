# Two ports in host mode only conflict if the inventory has too few nodes.
. "$LIB/lib.sh"
printf 'nodes:\n  m1: {role: manager}\n' | put nodes.yml
for name in shop blog; do
    printf 'services:\n  web:\n    image: example/%s:1.4\n    ports: [{target: 80, published: 80, mode: host}]\n' "$name" | put "$name.yml"
    echo "docker stack deploy -c $name.yml $name" >> deploy.sh
done
run check -v; exits 1; says 'according to nodes.yml'; lacks 'will reject'
