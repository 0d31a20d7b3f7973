# With `start-first`, Swarm counts the old tasks, so the plan offers to scale, unless the extra task does not fit.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put nodes.yml <<'END'
nodes:
  m1: {role: manager}
  w1: {}
  w2: {}
END
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    healthcheck: {test: [CMD, /bin/ready], interval: 3s}
    deploy:
      replicas: 2
      update_config: {order: start-first}
      placement: {constraints: [node.role == worker]}
END
run plan --maintenance; says 'may not spread shop_web.*service scale shop_web=3 .*service scale shop_web=2'
run plan --maintenance --format json
holds 'report["spread"] == ["docker service update --force shop_web"] and len(report["spread_fallbacks"][0]["commands"]) == 2'

sed -i 's/start-first/stop-first/' stack.yml
run plan --down w1; says 'service update --force'; lacks 'may not spread|service scale'

# With one task for each of the two workers, a third has no place.
sed -i 's/stop-first/start-first/; s/placement: {/placement: {max_replicas_per_node: 1, /' stack.yml
run plan --maintenance; says 'shop_web'; lacks 'service scale'

# Moving a task would leave its data behind, so neither command is offered.
sed -i 's/max_replicas_per_node: 1, //; s,^    deploy:,    volumes: ["data:/srv/data"]\n&,' stack.yml
echo 'volumes: {data: {}}' >> stack.yml
run plan --maintenance; says 'shop_data. will stay'; lacks 'service scale|service update --force'
