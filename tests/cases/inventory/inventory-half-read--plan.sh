# A failure on the nodes is not certain while a key of the inventory could prevent it.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  app:
    image: example.org/app:1
    deploy: {placement: {constraints: [node.labels.db == true]}}
END
echo 'nodes: {a: {role: manager, tags: [db]}}' > nodes.yml
run plan; exits 0; lacks '✗|✓'; says '! .* cannot run .*, unless the unknown parts of nodes.yml change that'
run plan --format json; holds 'report["summary"]["verdict"] == "doubtful"'
sed -i 's/tags/x-tags/' nodes.yml
run plan; exits 1; says ✗; lacks unless

echo 'nodes: {a: {role: manager, tags: [db]}, b: {labels: [db=true]}}' > nodes.yml
run plan --down b; exits 0; lacks '✗|✓'; says 'if b fails, unless'

put stack.yml <<'END'
services:
  app: {image: example.org/app:1, volumes: ["data:/data"]}
volumes: {data: {}}
END
run plan --maintenance; exits 0; lacks '✗|✓'; says 'unknown parts of the inventory'
run plan --maintenance --format markdown; lacks '❌|✅'
sed -i 's/tags/x-tags/' nodes.yml
run plan --maintenance; exits 1

# What fails on any nodes stays certain.
sed -i 's/x-tags/tags/' nodes.yml
echo 'services: {app: {image: example.org/app:1, cap_add: [NET_ADMINN]}}' > stack.yml
run plan; exits 1; says ✗; lacks unless
