# A key that moves under `deploy` keeps its comment.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    mem_limit: 512m  # measured under load
    deploy:
      replicas: 2
END
run check --fix --unsafe-fixes; says 'fixed 1 problem'
grep -qE 'memory: .*# measured under load' stack.yml || fail "the comment did not move with its key: $(cat stack.yml)"
