# The advice to add a volume names the settings that have to come with it.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
echo 'nodes: {m1: {role: manager}, w1: {}, w2: {}}' > nodes.yml
put stack.yml <<'END'
services:
  queue:
    image: rabbitmq:4.1.0
    deploy: {update_config: {order: start-first}}
END
run check; says 'also needs .order: stop-first. and a fixed .hostname. and a constraint for its node'
put stack.yml <<'END'
services:
  queue:
    image: rabbitmq:4.1.0
    hostname: queue
    deploy: {update_config: {order: stop-first}, placement: {constraints: [node.hostname == w1]}}
END
run check; says 'mount a named volume'; lacks 'also needs'
printf '    volumes: [queue:/var/lib/rabbitmq]\nvolumes: {queue: {}}\n' >> stack.yml
run check --format json; holds 'not errors and not warnings'
