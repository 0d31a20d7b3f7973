"""Swarm's message counts nodes, and names only the first reason of each. The verdict names the nodes and the numbers."""
from mocks import Engine, run

engine = Engine()
engine.deploy("""
    services:
      cache:
        image: example/cache:1.0
        deploy: {resources: {reservations: {memory: 6G}}}
      api:
        image: example/api:1.2
        deploy:
          resources: {reservations: {memory: 4G}}
          placement: {constraints: [node.hostname != cedar]}
""", running=False)
engine.node("birch")["Spec"]["Availability"] = "drain"
engine.add_task("shop_cache", "running")
engine.add_task("shop_api", "pending", node=None, error="no suitable node (insufficient resources on 1 node)")
result = run("watch shop").exits(1)
result.says("alder has only 2 GiB of memory free").says("birch is drained").says("cedar does not match")
run("watch shop --format json").exits(1).says('"refusals":{"shop_api":.*is drained')
engine.expect_only_reads()
