# `docker service rm` does not change nodes.yml, so a finding about a listed service says how to update that file.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put nodes.yml <<'END'
nodes:
  m1: {role: manager, memory: 4G}
services:
  shop_agent: {image: "example/agent:3.1", replicas: 1}
  blog_web: {image: "example/blog:2", ports: [{published: 80, target: 80}], reservations: {memory: 3G}}
tasks:
  - {service: blog_web, node: m1}
END
names_inventory() { says "$1"; exits 1; says 'according to nodes\.yml\. After you change the swarm'; }

echo 'services: {agent: {image: "example/agent:3.1", deploy: {mode: global}}}' > stack.yml
commit
run check; names_inventory service-mode-changed
echo 'services: {web: {image: "example/web:1.4", ports: ["80:80"]}}' > stack.yml
run check; names_inventory port-held-by-another-service
echo 'services: {web: {image: "example/web:1.4", deploy: {resources: {reservations: {memory: 2G}}}}}' > stack.yml
run check; names_inventory unplaceable-task

# No removal changes the number of nodes.
echo 'services: {web: {image: "example/web:1.4", deploy: {replicas: 2, placement: {max_replicas_per_node: 1}}}}' > stack.yml
run check; says replicas-exceed-capacity; lacks 'according to'
