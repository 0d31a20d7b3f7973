"""Staging goes to another context, so no command compares its values with the swarm of production."""
from environments import STACK, repository, swarm
from mocks import put, run

repository()
swarm("staging")
swarm("production")

run("watch --context production shop").exits(0).lacks("not compared|differs")
run("diff --live --exit-code --images=false --context production").exits(0).verdict("✓").lacks("staging|not deployed")
run("plan --live --context production").exits(0).says("3 tasks").lacks("staging")

put("stack.yml", STACK.replace("web:1.4", "web:1.5"))
for selection in ("shop", "-c stack.yml shop"):
    run(f"check --live --strict --context production {selection}").exits(0).lacks("staging|by hand")
    gate = run(f"diff --live --new --fail-on warning --images=false --context production {selection}")
    gate.exits(0).says(r"1\.5").lacks("from 3 to 1|manual change|by hand|staging")
