# Without an inventory, `plan` shows what the files prove, and neither the assumed nodes nor estimated times.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    healthcheck: {test: [CMD, /health]}
    deploy: {replicas: 3, update_config: {order: start-first}}
  db:
    image: example/db:1.4
    deploy:
      placement: {constraints: [node.labels.db==1]}
      resources: {reservations: {memory: 1G}}
  agent:
    image: example/agent:1.4
    deploy: {mode: global}
  gate:
    image: example/gate:1.4
    ports: [{target: 443, published: 443, mode: host}]
    deploy: {replicas: 2, update_config: {order: start-first}}
END
invented='(worker|manager)-[0-9]'
for format in markdown human; do
    run plan -s shop --format $format; exits 0
    says 'Not checked: placement, because your nodes are not known'; lacks "$invented|[0-9]s\b"
done
says 'web 3 any node no downtime'
says 'db 1 node.labels.db == 1, 1 GiB down while it restarts'
says 'agent per node any node stays up on the other nodes .*updates stop-first, 1 task at a time'
says 'gate 2 free port 443'
run plan -s shop --show updates; says '1st ░'; lacks "$invented"

run plan -s shop -v; says 'agent 2/2 every node'; says "This plan assumes 2 nodes.*$invented"
run plan -s shop --format json; holds 'report["assumed_nodes"] and len(report["nodes"]) == 2'

sed -i '/gate:$/,$d' stack.yml
run plan -s shop; verdict ✓; says 'all 3 services can be updated; updates interrupt db'
