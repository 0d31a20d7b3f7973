"""Each task lives for a minute, and the newest is 20 seconds old. That is a crash loop."""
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
for ago in (260, 200, 140, 80):
    past_task(engine, "shop_till", "failed", ago, ago - 60)
past_task(engine, "shop_till", "running", 20, 10)
run("diff --live shop --images=false --fail-on warning").exits(1).verdict("?!✗")
