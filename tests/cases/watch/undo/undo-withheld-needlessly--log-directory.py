"""Both replicas crash, and only the image has changed. They may run on any node in either version, and the rollback repairs them."""
from mocks import Engine, put, run
from releases import past_task, release

STACK = """
services:
  till:
    image: example/till:1.0
    volumes: ["/srv/till/logs:/app/logs"]
    deploy: {replicas: 2}
"""
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", STACK)
engine = Engine()
engine.deploy(STACK, running=False)
for slot, node in ((1, "alder"), (2, "birch")):
    past_task(engine, "shop_till", "shutdown", 3000, 20, slot=slot, node=node)
release(engine, "shop_till", "example/till:1.1", "paused")
for slot, node in ((1, "alder"), (2, "birch")):
    past_task(engine, "shop_till", "failed", 20, 12, slot=slot, node=node)
    past_task(engine, "shop_till", "ready", 3, 3, slot=slot, node=node)
put("stack.yml", STACK.replace("1.0", "1.1"))
run("watch shop --timeout 20s").exits(1).says(r"service rollback (--\S+ )*shop_till|--image example/till:1.0")
