"""Asked again after the first drain, the plan must bring back the node that the store waits for."""
from mocks import Engine, put, run

STACK = "services: {store: {image: 'example/store:1.0', deploy: {placement: {constraints: [node.hostname == birch]}}}}"
put("stack.yml", STACK)
put("deploy.sh", "docker stack deploy --resolve-image never -c stack.yml shop\n")
engine = Engine()
engine.deploy(STACK, running=False)
engine.node("birch")["Spec"]["Availability"] = "drain"
engine.add_task("shop_store", "pending", node=None, error="no suitable node")
run("plan --live --maintenance").says("availability active birch")
