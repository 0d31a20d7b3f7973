# A single node needs only its published ports. Opening those of the swarm would only expose them.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.0", ports: ["8080:80"], deploy: {replicas: 2}}}' | put stack.yml
run ports; exits 0; says '^PORT USED FOR 8080/tcp shop_web If'
says 'If your swarm has several nodes, allow 2377/tcp, 7946/tcp\+udp and 4789/udp only between them'
echo 'nodes: {oak: {role: manager}}' | put nodes.yml
for format in human markdown; do
    run ports --format $format; says '8080/tcp'; says 'keep 2377'; lacks 'cluster management|Allow 4789'
done

echo 'services: {web: {image: "example/web:1.0", deploy: {replicas: 2}}}' | put stack.yml
run ports; exits 0; says '✓ shop: no port is published'; lacks 'can connect to|must be able'
echo 'services: {web: {image: "example/web:1.0", ports: ["${PORT}:80"], deploy: {replicas: 2}}}' | put stack.yml
run ports; says '! shop: no published port is known'

echo 'nodes: {oak: {role: manager}, elm: {}}' | put nodes.yml
run ports; says 'nodes managers 2377/tcp'; lacks 'closed'
