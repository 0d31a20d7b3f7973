# Each service has one row at 80 columns, and what does not fit is wrapped.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  node-exporter:
    image: example/exporter:1.4
    deploy: {mode: global}
  prometheus:
    image: example/metrics:1.4
    deploy: {placement: {constraints: [node.hostname == swarm-01]}}
  dashboard:
    image: example/web:1.4
    deploy: {replicas: 2, update_config: {order: start-first}}
END
printf 'nodes:\n' | put nodes.yml
printf '  swarm-0%s: {role: manager}\n' 1 2 3 >> nodes.yml
COLUMNS=80 run plan -c stack.yml -n nodes.yml monitoring; exits 0
says 'SERVICE TASKS NODES ROLLING UPDATE'
says 'node-exporter 3/3 every node 2 of 3 stay up'
says 'prometheus 1/1 swarm-01 down for 15s'
says 'dashboard 2/2 swarm-01, swarm-02 no downtime if health-checked'
[ "$(grep -c '.\{81\}' <<< "${out//✓/v}")" = 0 ] || fail 'a line is wider than 80 columns'
