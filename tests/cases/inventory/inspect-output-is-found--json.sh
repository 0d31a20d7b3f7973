# The output of `docker node inspect` is found as nodes.json, unless there is a nodes.yml.
. "$LIB/lib.sh"
echo 'services: {web: {image: "nginx:1.28"}}' | put app/stack.yml
commit

echo '{"nodes": [{"name": "graph-vertex"}]}' > app/nodes.json
run plan -v; exits 0; says 'assume'; lacks 'graph-vertex|nodes\.json'

put app/nodes.json <<'JSON'
[{"ID": "abc", "Spec": {"Role": "manager", "Availability": "active"},
  "Description": {"Hostname": "inspected"}, "Status": {"State": "ready"}}]
JSON
run plan --show nodes; exits 0; says 'inspected'
run nodes check; exits 0; says 'inspected manager'

run init
run plan --show nodes; says 'inspected'

echo 'nodes: {listed: {role: manager}}' > nodes.yml
run plan --show nodes; says 'listed'; lacks 'inspected'
