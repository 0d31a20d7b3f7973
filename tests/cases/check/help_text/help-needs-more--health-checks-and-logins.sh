# Help names what else the program needs, and our recipe for a secret hides no finding.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  agent:
    image: portainer/agent:2.33.0
    deploy: {mode: global, update_config: {failure_action: rollback}}
  web:
    image: example/web:1.4
    deploy: {replicas: 2, restart_policy: {condition: on-failure}}
  search:
    image: elasticsearch:8.17.0
    environment: [xpack.security.enabled=false]
  queue:
    image: rabbitmq:4.1
    entrypoint: [sh, -c, 'export KEY="$$(cat /run/secrets/key)"; exec "$$0" "$$@"']
    command: [docker-entrypoint.sh, rabbitmq-server]
    secrets: [key]
secrets: {key: {external: true}}
END
run check --show all; lacks 'agent. has no health check'; says 'condition: any., or an unhealthy'; says 'mode: 0400'
run check --format json; holds '("data-outside-volume", "queue") in [(it["rule"], it["service"]) for it in findings]'
