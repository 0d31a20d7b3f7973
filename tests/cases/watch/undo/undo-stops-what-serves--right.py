"""After one bad release, the way back is offered, also if Swarm has forgotten the good task."""
from mocks import Engine, put, run
from releases import past_task, release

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
release(engine, "shop_till", "example/till:1.1", "paused")
for ago in (31, 24, 17, 10):
    past_task(engine, "shop_till", "failed", ago, ago - 7)
past_task(engine, "shop_till", "ready", 3, 3)
put("stack.yml", STACK.replace("1.0", "1.1"))
run("watch shop --timeout 20s").exits(1).says(r"service rollback (--\S+ )*shop_till|--image example/till:1.0")
