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
says 'shop_web 3 - no downtime'
says 'shop_db 1 node.labels.db == 1, 1 GiB down until the new task starts'
says 'shop_agent per node - one node at a time'
says 'shop_gate 2 free port 443'
run plan -s shop --show updates; says 'takes about'; lacks "$invented"

run plan -s shop -v; says 'shop_agent per node'; says "This plan assumes 2 nodes.*$invented"
run plan -s shop --format json; holds 'report["assumed_nodes"] and len(report["nodes"]) == 2'

sed -i '/gate:$/,$d' stack.yml
run plan -s shop; verdict ✓; says 'all 3 services can be updated \(1 with downtime\)'
