# A key that a safe fix removes takes its own comment along, but a block with comments inside needs `--unsafe-fixes`.
. "$LIB/lib.sh"
put deploy.sh <<< "docker stack deploy -c stack.yml shop"
put stack.yml <<'END'
services:
  agent:
    image: example/agent:1.4
    deploy:
      mode: global
      replicas: 1  # One for each node.
  migrate:
    image: example/migrate:1.4
    deploy:
      mode: replicated-job
      update_config:
        # Two at once lock the orders table.
        parallelism: 1
END
commit
run check --fix
says 'drops a comment'
! grep -q 'replicas' stack.yml || fail "the comment beside a key has kept it from being removed"
grep -q 'orders table' stack.yml || fail "the fix dropped a comment"
