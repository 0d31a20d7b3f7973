"""A global service loses its only node. That fails unless a comment accepts it, or it rests on a guess."""
from mocks import commit, put, run

STACK = """services:
  relay:
    image: example/relay:2.3
    deploy:
      mode: global
      placement:
        constraints:
          - node.labels.edge == true
  checkout:
    image: example/checkout:1.4
    environment: {RELAY_URL: "http://relay:8025"}
"""
NODES = "nodes:\n  alder: {role: manager, labels: {edge: 'true'}}\n  birch: {}\n"
HOOK = "check --new --changed stack.yml"
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("nodes.yml", NODES)
put("stack.yml", STACK)
commit()

for edited in (
    STACK.replace("== true", "== yes"),
    STACK.replace("== true", "== yes").replace("2.3", "2.4"),
    STACK.replace("== true", "== true\n          - node.role == worker"),
    STACK.replace("labels.edge", "labels.Edge"),
):
    put("stack.yml", edited)
    run("diff HEAD").exits(1).says("relay will stop, which affects checkout").lacks("service-not-running")
    run(HOOK).exits(1).says("adds 1 error to shop")

put("stack.yml", STACK.replace("== true", "== yes"))
run("check").exits(0).says("1 warning")
run("plan").exits(0).verdict("!").says("no node matches relay")

put("stack.yml", STACK.replace("== true", "== yes  # swarm-plan: ignore[constraint-unsatisfiable]"))
run("diff HEAD --fail-on warning").exits(0).says("relay will stop")
run(HOOK).exits(0).verdict("✓")
run("plan").exits(0).verdict("!").says("no node matches relay")

put("stack.yml", STACK.replace("== true", "== ${EDGE:-yes}"))
run("diff HEAD").exits(0).says("relay might").lacks("will stop,")
run(HOOK).exits(0).says("EDGE")

# The inventory can lack a node that Docker has.
put("stack.yml", STACK)
put("nodes.yml", NODES.replace("'true'", "'false'"))
run("diff HEAD").exits(0).verdict("✓!")
