# No node has the label, so the row agrees with the error and shows no running task.
. "$LIB/lib.sh"
echo 'nodes: {m1: {role: manager}, w1: {}}' | put nodes.yml
put stack.yml <<'END'
services:
  search:
    image: example/search:1.0
    deploy:
      placement: {constraints: ["node.labels.zone == ${ZONE}"]}
END
echo 'docker stack deploy -c stack.yml shop' | put deploy.sh
run plan
exits 1
says 'search 0/1 ✗ 1 pending'
says 'no node has the label `zone`'
