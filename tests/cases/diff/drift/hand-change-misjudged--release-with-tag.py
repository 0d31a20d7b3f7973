"""A new tag in the shell does not make the running revision a change by hand. Scaling it does."""
from mocks import Engine, commit, put, run

STACK = "services: {api: {image: 'example/api:${TAG}', deploy: {replicas: 3}}}"
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", STACK)
commit()
engine = Engine()
engine.deploy(STACK.replace("${TAG}", "1"))
put("stack.yml", STACK.replace("3", "2"))
commit()

GATES = [f"diff --live {stack} --images=false --fail-on warning" for stack in ("shop", "")]
for gate in GATES:
    run(gate, TAG="2").exits(0).lacks("by hand|service scale")

engine.service("shop_api")["Spec"]["Mode"]["Replicated"]["Replicas"] = 4
engine.add_task("shop_api", "running", slot=4)
for gate in GATES:
    run(gate, TAG="2").exits(1).says("by hand|service scale")
run("check --live --images=false", TAG="2").says("scale-overwritten")
