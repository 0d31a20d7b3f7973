"""The stack was deployed while the task waited for its node, so Swarm no longer tries to place it (facts/swarmkit.md, A.8).
The node is back. On Engine 28.5.2, another deploy did not help, and a forced update did. Docker's message is stale.
"""
import copy

from mocks import Engine, put, run, timestamp

STACK = "services: {store: {image: 'example/store:3.1', deploy: {placement: {constraints: ['node.hostname == birch']}}}}"
put("stack.yml", STACK)
engine = Engine()
engine.deploy(STACK, running=False)
task = engine.add_task("shop_store", "pending", node=None, error="no suitable node (scheduling constraints not satisfied on 2 nodes; 1 node not available for new tasks)")
task["CreatedAt"] = task["UpdatedAt"] = task["Status"]["Timestamp"] = timestamp(900)
service = engine.service("shop_store")
service |= {"UpdatedAt": timestamp(600), "Version": {"Index": 40}, "PreviousSpec": copy.deepcopy(service["Spec"])}
engine.node("birch")["UpdatedAt"] = timestamp(300)
run("watch shop --timeout 20s").exits(1).says("service update.{0,30}--force").lacks("--availability active")
for command in ("diff --live -c stack.yml shop", "plan --live -c stack.yml shop", "diff --live"):
    run(f"{command} --images=false").verdict("?!✗").says("forgotten").says("service update --force shop_store")
