# Advice that moves data, closes a port or changes a node says what that costs, and only if it does.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
echo 'nodes: {m1: {role: manager}, w1: {}, w2: {}}' > nodes.yml
put stack.yml <<'END'
services:
  db:
    image: mongo:7.0.14
    command: [--auth]
    ports: ['27999:27017']
  report:
    image: example/report:1.0
    environment: {DB_URL: 'mongodb://swarm.example.org:27999'}
    deploy: {placement: {constraints: [node.role == worker]}}
  ui:
    image: portainer/portainer-ce:2.33.0
    volumes: ['/var/run/docker.sock:/var/run/docker.sock', 'state:/data']
volumes: {state: {}}
END
run check --show all
says 'will cut off .shop_report'; says 'copy the data out of a running task'; says 'copy the data in .state'
says 'add 2 new managers'; lacks 'promote'
run check --fix --unsafe-fixes
! grep -q '== manager' stack.yml || fail 'the fix moves a service away from its volume'
sed -i "s/, 'state:.data'//; s/swarm.example.org:27999/db:27017/" stack.yml
run check --show all
says 'node.role == manager'; lacks 'will cut off|copy the data in'
