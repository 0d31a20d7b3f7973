"""A manager that is kept drained, and that no task waits for, stays drained."""
from mocks import Engine, put, run

STACK = "services: {store: {image: 'example/store:1.0', deploy: {placement: {constraints: [node.hostname == birch]}}}}"
put("stack.yml", STACK)
put("deploy.sh", "docker stack deploy --resolve-image never -c stack.yml shop\n")
engine = Engine()
engine.deploy(STACK, running=False)
engine.add_task("shop_store", "running", node="birch")
engine.node("alder")["Spec"]["Availability"] = "drain"
run("plan --live --maintenance").says("active birch").lacks("availability active alder")
