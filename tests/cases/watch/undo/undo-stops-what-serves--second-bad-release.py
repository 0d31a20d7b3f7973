"""1.0 serves, and the crashes of 1.2 have pushed those of 1.1 out of the history. On Engine 28.5.2, the rollback stopped the last good task."""
from mocks import Engine, put, run
from releases import past_task, release

STACK = """
services:
  till:
    image: example/till:1.0
    healthcheck: {test: [CMD, /ready], interval: 5s}
    deploy: {update_config: {order: start-first}}
"""
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", STACK)
engine = Engine()
engine.deploy(STACK, running=False)
past_task(engine, "shop_till", "running", 3000, 2990)
release(engine, "shop_till", "example/till:1.1", "paused")
release(engine, "shop_till", "example/till:1.2", "paused")
for ago in (24, 17, 10):
    past_task(engine, "shop_till", "failed", ago, ago - 7)
past_task(engine, "shop_till", "ready", 3, 3)
put("stack.yml", STACK.replace("1.0", "1.2"))
run("watch shop --timeout 20s").exits(1).lacks(r"service rollback (--\S+ )*shop_till|--image example/till:1.1")
