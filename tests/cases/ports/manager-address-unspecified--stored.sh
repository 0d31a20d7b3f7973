# A stored `0.0.0.0` is unknown, so no rules lock that node out. Swarm still compares `node.ip` with it.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.4", deploy: {placement: {constraints: [node.ip == 0.0.0.0]}}}}' | put stack.yml
put nodes.yml <<'END'
defaults:
  firewall: {allow: [{from: 192.0.2.0/24, ports: [2377, 7946, 4789]}]}
nodes:
  m1: {role: manager, address: 0.0.0.0}
  m2: {role: manager, address: 0.0.0.0}
  m3: {role: manager, address: 192.0.2.3}
END
run check; exits 0
attempt ports --as nftables
exits 2; says 'add `address` to m1 and m2'
