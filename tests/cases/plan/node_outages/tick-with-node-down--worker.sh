# All tasks have a node, but the swarm is not as it should be.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.0", deploy: {replicas: 2}}}' | put stack.yml
echo 'nodes: {oak: {role: manager}, elm: {state: down}}' | put nodes.yml
run plan; exits 0; verdict '!'; says '! shop: .*the worker elm is down'
