# Two services with the same variable need 3 CPUs on one node. That is an error only while no node is large enough.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' | put deploy.sh
printf 'nodes:\n  alder: {role: manager, cpus: 2}\n  birch: {cpus: 2}\n' | put nodes.yml
put stack.yml <<'END'
services:
  ledger:
    image: example/ledger:1.0
    deploy: &pinned
      placement: {constraints: ["node.hostname == ${DATA_NODE}"]}
      resources: {reservations: {cpus: "1.5"}}
  queue:
    image: example/queue:1.0
    deploy: *pinned
END
run plan; exits 1; says '1 pending'
run check; exits 1; says unplaceable-task
echo '  cedar: {cpus: 4}' >> nodes.yml
run check; exits 0
run plan --format json; exits 0
holds '{it["node"] for it in report["placement"]} == {"cedar"}'
