"""`-c` doesn't say which environment is meant, so the values of the other one are no change by hand, and no difference in `watch`."""
from environments import repository, swarm
from mocks import run

repository(staging="", production="")
swarm("staging", has_context=False)

job = "diff --live --new --fail-on warning --images=false -c stack.yml"
run(f"{job} shop").says("using the values of shop").lacks("manual change|by hand")
run(f"{job} --env-file staging.env shop").exits(0).verdict("✓").lacks("using the values")
run("watch -c stack.yml shop").exits(0).says("running").lacks("differs|to choose one")
run("watch shop").exits(0).lacks("to choose one")
