# Whatever ZONE is, only `w2` has that label. The plan must not show the service on another node.
. "$LIB/lib.sh"
echo 'nodes: {m1: {role: manager}, w1: {}, w2: {labels: {zone: a}}}' | put nodes.yml
put stack.yml <<'END'
services:
  search:
    image: example/search:1.0
    deploy:
      placement: {constraints: ["node.labels.zone == ${ZONE}"]}
END
echo 'docker stack deploy -c stack.yml shop' | put deploy.sh
run plan
says 'search 1/1 (w2|node.labels.zone == \$\{ZONE\})'
lacks 'deploy; search'
