# `check` has an error for a port that is open to everyone.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.2", ports: ["443:8443"]}}' > stack.yml
echo 'nodes: {m1: {role: manager, firewall: [{from: any, ports: [443, 4789]}]}}' > nodes.yml
run check; exits 1; says swarm-port-open-to-all
run ports; exits 0; verdict '!'; says '! .*4789/udp is open to everyone'
