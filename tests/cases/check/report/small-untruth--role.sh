# Every node has a role, also in a swarm without workers.
. "$LIB/lib.sh"
printf 'services:\n  web:\n    image: example/web:1.4\n    deploy: {placement: {constraints: [node.role == worker]}}\n' > stack.yml
echo 'nodes: {a: {role: manager}}' > nodes.yml
run check stack.yml -n nodes.yml; exits 1; says 'only value of .node.role. on the nodes is .manager'; lacks 'No node has'
