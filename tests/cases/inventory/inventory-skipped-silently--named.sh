# An unknown key of the only node is reported. The file of another program is named as skipped.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example.org/web:1.4"}}' > stack.yml
echo 'nodes: {m1: {role: manager, disk: 80GB}}' > nodes.yml
commit
run check; says 'disk'
echo 'nodes: {a: {ip: 192.168.1.1, user: deploy, ssh_port: 22}}' > nodes.yml
run check; exits 0; says 'nodes.yml skipped'
run plan; exits 0; says 'nodes.yml.* another tool'
attempt nodes check; exits 2; says 'skipped nodes.yml'
