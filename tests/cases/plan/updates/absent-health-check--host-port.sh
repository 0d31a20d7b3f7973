# The new task waits for what the old one holds. The service has no health check, so none can be given as the reason.
. "$LIB/lib.sh"
put nodes.yml <<'END'
nodes:
  boss: {role: manager, cpus: 2, memory: 4GiB}
  birch: {cpus: 4, memory: 8GiB}
  cedar: {cpus: 4, memory: 8GiB, labels: {db: "true"}}
END
put stack.yml <<'END'
services:
  ledger:
    image: example/ledger:1.4
    ports: [{target: 80, published: 80, mode: host}]
    deploy:
      placement: {constraints: [node.hostname == cedar]}
END
run plan --show updates
exits 0
lacks 'health check passes'
says 'ledger.*stop-first'
