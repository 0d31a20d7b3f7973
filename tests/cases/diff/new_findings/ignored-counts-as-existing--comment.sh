# This change leaves a task without a node. An ignore comment does not make that an existing problem.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' | put deploy.sh
echo 'nodes: {m1: {role: manager, memory: 2GiB}}' | put nodes.yml
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
END
commit
cat >> stack.yml <<'END'
    deploy:
      placement:
        constraints: [node.labels.disk == ssd]  # swarm-plan: ignore[constraint-unsatisfiable] Ordered
END
run diff main --new
says web
lacks 'existing error'
says '1 accepted error'; exits 0
run diff main; says '1 accepted error'; exits 1
hook stack.yml; lacks existing; exits 0
commit
run diff --last 1; says 'would have failed'; lacks 'older error'
