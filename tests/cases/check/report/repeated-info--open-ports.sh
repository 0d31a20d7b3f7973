# An inventory that lists open ports without their sources gets one finding, not one for each port of each node.
. "$LIB/lib.sh"
put nodes.yml <<'END'
nodes:
  alder: {role: manager, open_ports: [2377/tcp, 7946, 4789/udp]}
  birch: {open_ports: [7946, 4789/udp]}
  cedar: {open_ports: [7946, 4789/udp]}
END
echo 'services: {web: {image: "example/web:1.4"}}' > stack.yml
run check stack.yml --format json
holds '[it["rule"] for it in findings].count("swarm-port-open-to-all") == 1'
