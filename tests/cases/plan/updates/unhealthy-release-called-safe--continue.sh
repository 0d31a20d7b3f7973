# With `failure_action: continue`, the update completes although no new task has become healthy. Swarm then stops
# the old tasks, even with `start-first`. Engine 28.5.2 ends with 0 of 2 tasks.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' | put deploy.sh
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    healthcheck: {test: "wget -q --spider http://127.0.0.1/", interval: 3s}
    deploy:
      replicas: 2
      update_config: {order: start-first, failure_action: continue}
END
echo 'nodes: {alder: {role: manager}}' | put nodes.yml
run plan --show updates
exits 0
says healthy
lacks 'old (version|tasks?) (will )?(keeps? running|stays? up)'
says 'never becomes healthy:[^:]*will continue, and the service will be down'
