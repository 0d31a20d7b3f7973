# Making a node active helps only if it is up.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.0"}}' > stack.yml
echo 'nodes: {m1: {role: manager, state: down}}' > nodes.yml
run check; says 'bring the node back up'; lacks 'availability active'
echo 'nodes: {w1: {state: down}, m1: {role: manager, availability: drain}}' > nodes.yml
run check; says 'node `m1` is drained'; says 'availability active'
