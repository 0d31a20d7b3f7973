# One missing label is one error, which names both services.
. "$LIB/lib.sh"
echo 'nodes: {m1: {role: manager}, w1: {}}' | put nodes.yml
put stack.yml <<'END'
services:
  index:
    image: example/index:1.0
    deploy:
      placement: {constraints: [node.labels.disk == ssd]}
  search:
    image: example/search:1.0
    deploy:
      placement: {constraints: [node.labels.disk == ssd]}
END
echo 'docker stack deploy -c stack.yml shop' | put deploy.sh
run plan
once 'rule: constraint-unsatisfiable'
says 'services index and search'
once 'label-add disk=ssd'
run check
says 'also: stack.yml:9 \(search\)'
