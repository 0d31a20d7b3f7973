"""No node has the label, and no later deploy came between. The label alone starts the task."""
from mocks import Engine, put, run, timestamp

STACK = "services: {store: {image: 'example/store:3.1', deploy: {placement: {constraints: ['node.labels.tier == data']}}}}"
put("stack.yml", STACK)
engine = Engine()
engine.deploy(STACK, running=False)
task = engine.add_task("shop_store", "pending", node=None, error="no suitable node (scheduling constraints not satisfied on 3 nodes)")
task["CreatedAt"] = task["UpdatedAt"] = task["Status"]["Timestamp"] = timestamp(900)
run("watch shop --timeout 20s").exits(1).says("tier").lacks("--force")
run("diff --live -c stack.yml shop --images=false").says("might forget after a deploy").lacks("forgotten")
