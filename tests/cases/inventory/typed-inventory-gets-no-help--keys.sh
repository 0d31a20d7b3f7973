# The first help for an unknown key says what to write instead.
. "$LIB/lib.sh"
for key in ports allowed-ports; do
    put nodes.yml <<< "nodes: {m1: {role: manager, $key: [80]}}"
    run nodes check; exits 1; says 'help: list the open ports under .firewall. or .open_ports.'
done
put nodes.yml <<< 'nodes: {m1: {role: manager, description: rack 4}}'
run nodes check; exits 1; says 'help: rename it to .x-description.'

put nodes.yml <<< 'nodes: {m1: {role: manager, x-description: rack 4, open_ports: [22, 443/tcp]}}'
run nodes check; exits 0; verdict ✓
