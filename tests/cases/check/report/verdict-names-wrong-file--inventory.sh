# The verdict names the file that has the findings.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.4"}}' | put stack.yml
echo 'nodes: {m1: {role: manager, firewall: {allow: [{from: any, ports: [all]}]}}, w1: {}}' | put nodes.yml
run check; exits 1; says '✗ [^;]* in [^;]*nodes\.yml'
