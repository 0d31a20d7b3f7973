"""On Engine 28.5.2, the store returned with its node if nobody deployed. After an unrelated deploy, it stayed down."""
from mocks import Engine, put, run
from releases import past_task

STACK = """
services:
  front:
    image: example/front:1.0
  store:
    image: example/store:3
    deploy:
      placement: {constraints: [node.hostname == cedar]}
"""
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", STACK)
engine = Engine()
engine.deploy(STACK, running=False)
past_task(engine, "shop_front", "running", 3000, 2990)
engine.node("cedar")["Status"]["State"] = "down"
past_task(engine, "shop_store", "running", 3000, 2990, desired="shutdown", node="cedar")
past_task(engine, "shop_store", "pending", 25, 25, node=None,
          error="no suitable node (scheduling constraints not satisfied on 2 nodes; 1 node not available for new tasks)")
put("stack.yml", STACK.replace("front:1.0", "front:1.1"))
run("diff --live --new --fail-on warning --images=false shop").says("deploy-over-pending-task").exits(1).says("config --only front shop")
