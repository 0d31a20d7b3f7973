# A help names the other keys that its edit needs, and following it leaves no finding of the next round.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
echo 'nodes: {m1: {role: manager}, w1: {}, w2: {}}' > nodes.yml
printf '#!/bin/sh\nexec nginx\n' > start.sh
put stack.yml <<'END'
services:
  agent:
    image: prom/node-exporter:v1.9.1
    volumes: ['/proc:/host/proc:ro']
    ports: ['9100:9100']
    deploy: {replicas: 1}
  site:
    image: nginx:1.27
    entrypoint: [/start.sh]
    volumes: ['./start.sh:/start.sh:ro']
  web:
    image: nginx:1.27
    environment: {ADDRESS: '${NAME:?}:${PORT:-80}'}
    restart: on-failure
END
export NAME=shop
run check --show all
says 'replace .replicas. with .mode: global., and publish'; says 'mode: 0555'; says 'to .any., and remove .restart'; says 'x-required'
sed -i "s/replicas: 1/mode: global/; s/'9100:9100'/{target: 9100, published: 9100, mode: host}/
    s|volumes: \['./start.*|configs: [{source: start, target: /start.sh, mode: 0555}]|
    s/NAME:?/NAME/; s/restart: on-failure/deploy: {restart_policy: {condition: any}}/" stack.yml
printf '%s\n' 'configs: {start: {file: start.sh}}' 'x-required: ["${NAME:?}"]' >> stack.yml
run check --format json; holds 'not errors and not warnings'
