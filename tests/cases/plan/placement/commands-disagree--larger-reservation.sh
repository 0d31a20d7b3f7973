# `b` raises its reservation, and no longer fits next to `a`.
. "$LIB/lib.sh"
stack() { printf 'services:\n  web:\n    image: example/%s:%s\n    deploy:\n      replicas: %s\n      resources: {reservations: {cpus: "%s"}}\n      update_config: {order: %s}\n' "$@" | put "$1.yml"; }
printf 'docker stack deploy -c a.yml a\ndocker stack deploy -c b.yml b\n' | put deploy.sh
printf 'nodes: {m1: &node {role: manager, cpus: 4}, m2: *node, m3: *node}\n' | put nodes.yml
stack a 1 3 2 stop-first; stack b 1 3 2 stop-first; commit
stack b 1 3 3 stop-first
for command in check plan "plan b" "diff --git main"; do run $command; exits 1; done
