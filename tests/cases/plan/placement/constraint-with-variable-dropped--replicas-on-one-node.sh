# NODE names one node, which can run only one of the two replicas.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  search:
    image: example/search:1.0
    deploy:
      replicas: 2
      placement:
        max_replicas_per_node: 1
        constraints: ["node.hostname == ${NODE}"]
END
echo 'docker stack deploy -c stack.yml shop' | put deploy.sh
run check --format json
holds '[it["rule"] for it in errors] == ["replicas-exceed-capacity"]'
echo 'nodes: {m1: {role: manager}, w1: {}}' | put nodes.yml
run plan
exits 1; says 'search 1/2'; once 'error:'
