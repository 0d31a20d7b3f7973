# What holds for any node is said once below the table, and a service's data is named under one label only.
. "$LIB/costs.sh"
put stack.yml <<'END'
volumes: {rows: {}}
services:
  agent: {image: example/agent:1, ports: [{target: 9100, published: 9100, mode: host}], deploy: {mode: global}}
END
run plan; says 'oak 1 only its own ports close Any node that fails stops answering on port 9100\.'
once 9100; lacks 'Swarm picks|Bind mounts'

echo '  ledger: {image: example/ledger:1, volumes: ["rows:/data"]}' >> stack.yml
run plan; once 'moves without data: ledger'; says 'only its own ports close, unless data is here'
once 'Swarm picks among equal nodes, so some tasks and their data might be elsewhere.'
lacks 'move without data:|Bind mounts'

echo '  photos: {image: example/photos:1, volumes: ["/srv/photos:/data"]}' >> stack.yml
run plan; once 'may move without data: photos'
for format in human markdown; do
    run plan --format $format; once 'Bind mounts keep their data only if the nodes share the path'
done

# Nothing moves without the only manager, but Swarm might have put ledger on a worker.
echo 'nodes: {ash: {role: manager}, elm: {}, oak: {}}' | put nodes.yml
run plan; says 'stays down: ledger no quorum: no deploys or recovery'; line 'Can also move without data: ledger\.'

put stack.yml <<'END'
services:
  web:
    image: nginx:1.29
    ports: ["80:80"]
    deploy: {restart_policy: {condition: none}, placement: {constraints: [node.role == worker]}}
END
run plan; says 'elm 1 stays down: web oak 0 no outage, unless web is here'
line 'Might be on another node, and stay down if it fails: web\.'
line 'Single points of failure: ash, and possibly elm\.'
