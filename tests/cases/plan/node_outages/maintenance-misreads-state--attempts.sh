# Each move uses an attempt, so the task does not survive its second one. On one node, no task keeps running.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.0
    deploy: {replicas: 3, restart_policy: {max_attempts: 1}}
END
printf 'nodes:\n  m1: {role: manager}\n  w1: {}\n  w2: {}\n' | put nodes.yml
run plan --maintenance; exits 1; says '1 task will not return'; says 'Earlier restarts count too'; says 'docker node ps w1'
printf 'nodes:\n  m1: {role: manager}\n' | put nodes.yml
run plan --maintenance; exits 0; says 'the only node'; lacks 'keep running|quorum'
