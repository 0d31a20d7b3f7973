# No help guesses a limit, shrinks a cluster, doubles an agent, or edits the anchor of other services.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
echo 'nodes: {m1: {role: manager}, w1: {}, w2: {}}' > nodes.yml
put stack.yml <<'END'
x-deploy: &deploy {restart_policy: {condition: on-failure}, resources: {limits: {memory: 1G}}}
services:
  web: {image: 'nginx:1.27', deploy: *deploy}
  queue: {image: 'rabbitmq:4.1', volumes: ['queue:/var/lib/rabbitmq'], deploy: *deploy}
  agent: {image: 'prom/node-exporter:v1.9.1', volumes: ['/proc:/host/proc:ro'], configs: [agent], deploy: *deploy}
  agents: {image: 'prom/node-exporter:v1.9.1', deploy: {mode: global}}
  consul: {image: 'hashicorp/consul:1.20', volumes: ['consul:/consul/data'], deploy: {replicas: 3}}
configs: {agent: {external: true}}
volumes: {consul: {}, queue: {}}
END
run check --show all
says 'above its peak use'; says 'will start empty once more'; says 'editing the anchor'; says 'that needs 3 nodes'
lacks 'run 1 replica|node-agent-on-one-node'
