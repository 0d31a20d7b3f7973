# Swarm refuses the new mode of `agent`, so its reservation takes no room from the remedies for `web`.
. "$LIB/lib.sh"
put stack.yml <<'YAML'
services:
  web:
    image: example/web:1
    deploy:
      replicas: 3
      update_config: {order: start-first}
      resources: {reservations: {memory: 5G}}
  agent:
    image: example/agent:1
    deploy: {mode: global, resources: {reservations: {memory: 4G}}}
YAML
put nodes.yml <<'YAML'
nodes:
  a: {role: manager, cpus: 4, memory: 8GiB}
  b: {role: worker, cpus: 4, memory: 8GiB}
  c: {role: worker, cpus: 4, memory: 8GiB}
services:
  shop_web: {image: "example/web:1", replicas: 3, reservations: {memory: 5G}}
  shop_agent: {image: "example/agent:1", replicas: 1}
tasks:
  - {service: shop_web, node: a}
  - {service: shop_web, node: b}
  - {service: shop_web, node: c}
  - {service: shop_agent, node: a}
YAML
run plan -c stack.yml --stack shop; exits 1
says 'order: stop-first'; says 'run 2 replicas instead of 3'
