# No share of failures exceeds a ratio of 1, so Swarm never rolls back, and stops the old tasks at the end.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' | put deploy.sh
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    healthcheck: {test: "wget -q --spider http://127.0.0.1/", interval: 3s}
    deploy:
      replicas: 2
      update_config: {order: start-first, failure_action: rollback, max_failure_ratio: 1}
END
echo 'nodes: {alder: {role: manager}}' | put nodes.yml
run plan --show updates
exits 0
says healthy
lacks 'old (version|tasks?) (will )?(keeps? running|stays? up)'
says 'never becomes healthy:[^:]*will continue, and the service will be down'
