# Each file has a manager, and a worker with the label and 2 GiB.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  app:
    image: example.org/app:1
    deploy:
      placement: {constraints: [node.labels.db == true, node.role == worker]}
      resources: {reservations: {memory: "${SIZE}"}}
END
while read -r inventory; do
    echo "$inventory" > nodes.yml
    SIZE=1G run plan; exits 0; lacks 'assume[ds]|nodes.yml:'
    SIZE=8G run plan; exits 1
done <<'END'
[{name: a, role: manager}, {name: b, labels: [db=true], memory: 2GiB}]
[a: manager, b: {labels: db=true, resources: {memory: 2GiB}}]
{a: {role: leader}, b: {role: follower, labels: [db: "true"], ram: 2G}}
{managers: [a], workers: {b: {labels: [db=true], memory: 2GiB}}}
nodes: {managers: [a], workers: [{host: b, labels: [db=true], memory: 2GiB}]}
END
echo 'nodes: {a: {role: manager, firewall: [2377, 7946, 4789/udp]}, b: {firewall: [7946/tcp+udp]}}' > nodes.yml
SIZE=1G run ports; says 'b blocks 4789/udp'; lacks 'a blocks|blocks 7946'
