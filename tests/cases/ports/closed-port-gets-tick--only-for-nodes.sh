# A rule for the nodes opens no port to clients.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.2", ports: ["443:8443"]}}' > stack.yml
for from in cluster m1 10.9.0.1; do
    echo "nodes: {m1: {role: manager, address: 10.9.0.1, firewall: [{from: $from, ports: [all]}]}}" > nodes.yml
    run check; exits 1; says required-port-closed
    run ports; exits 0; verdict '!'; says '! .*blocks 443/tcp'; lacks 'only on some nodes'
done
