"""No task runs, and the corrected constraint will start one. The row must not say that running tasks stay."""
from mocks import Engine, commit, put, run
from releases import past_task

STACK = """
services:
  till:
    image: example/till:1.0
    deploy:
      placement: {constraints: [node.hostname == elm]}
"""
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", STACK)
commit()
engine = Engine()
engine.deploy(STACK, running=False)
past_task(engine, "shop_till", "pending", 60, 60, node=None, error="no suitable node (scheduling constraints not satisfied on 3 nodes)")
put("stack.yml", STACK.replace("elm", "birch"))
run("diff --live --images=false shop").says("till will start").says("birch").lacks("tasks will stay|without a restart")
