# A valid key at the wrong level of an inventory is told where it belongs.
. "$LIB/lib.sh"
check_with() { printf 'nodes:\n  m1:\n    role: manager\n%s\n' "$1" > nodes.yml; run nodes check; exits 1; }

check_with 'firewall: {allow: [{ports: [80/tcp]}]}'; says 'put it under a node'
check_with 'open_ports: [80]'; says 'put it under a node'
check_with '    secrets: [token]'; says 'put it at the top level'
check_with 'subnet_size: 24'; says 'put it under .cluster.'
check_with 'services: {shop_web: {labels: {a: b}}}'; says 'use one of'; lacks 'put it'

echo 'services: {web: {image: "nginx:1.28"}}' > stack.yml
check_with '    lables: {disk: ssd}'
attempt plan; says 'did you mean .labels.'
