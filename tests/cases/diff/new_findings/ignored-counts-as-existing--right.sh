# The task had no node before this unrelated change, so `diff --new` passes.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' | put deploy.sh
echo 'nodes: {m1: {role: manager, memory: 2GiB}}' | put nodes.yml
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
END
cat >> stack.yml <<'END'
    deploy:
      placement:
        constraints: [node.labels.disk == ssd]  # swarm-plan: ignore[constraint-unsatisfiable] Ordered
END
commit
printf '  mailer:\n    image: example/mailer:2.0\n' >> stack.yml
run diff main --new
says mailer
exits 0
says '1 existing error'
