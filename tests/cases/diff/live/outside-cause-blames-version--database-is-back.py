"""A task served for 8 minutes, until its database went down. Two successors crashed at once. The third has been healthy for 5 minutes."""
from mocks import Engine, put, run
from releases import past_task

STACK = """
services:
  till:
    image: example/till:1.0
    healthcheck: {test: [CMD, /ready], interval: 5s}
    deploy: {replicas: 1}
"""
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", STACK)
engine = Engine()
engine.deploy(STACK, running=False)
past_task(engine, "shop_till", "failed", 800, 320)
past_task(engine, "shop_till", "failed", 320, 313)
past_task(engine, "shop_till", "failed", 313, 306)
past_task(engine, "shop_till", "running", 306, 295)
run("diff --live shop --images=false --fail-on warning").lacks("keep crashing").exits(0).says("no changes")
