# A list hides names only if that makes it shorter.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.2", deploy: {replicas: 6}}}' > stack.yml
echo '{managers: [node-1], workers: [node-2, node-3, node-4]}' > nodes.yml
run plan; says 'node-3[^,]*, node-4'; lacks 'more node'
echo '{managers: [node-1], workers: [node-2, node-3, node-4, node-5, node-6]}' > nodes.yml
run plan; says '6/6 every node'
