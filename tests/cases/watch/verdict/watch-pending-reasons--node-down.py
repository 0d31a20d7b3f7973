"""The verdict names the node that is down, instead of all that Swarm's message can mean."""
from mocks import Engine, run

engine = Engine()
engine.deploy("""
    services:
      db:
        image: example/db:1
        deploy: {placement: {constraints: [node.hostname == birch]}}
""", running=False)
engine.node("birch")["Status"]["State"] = "down"
error = "no suitable node (scheduling constraints not satisfied on 2 nodes; 1 node not available for new tasks)"
engine.add_task("shop_db", "pending", node=None, error=error)
run("watch shop").exits(1).says("birch is down").lacks(r"\bWhat\b")
