"""Between its runs, `docker service ls` shows 0/1 for the script, so a step that waits for 1 never ends."""
from mocks import Engine, put, run
from releases import past_task

STACK = """
services:
  front:
    image: example/front:1.0
  backup:
    image: example/backup:1.0
    deploy:
      restart_policy: {condition: any, delay: 1h}
"""
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", STACK)
engine = Engine()
engine.deploy(STACK, running=False)
past_task(engine, "shop_front", "running", 3000, 2990, node="birch")
past_task(engine, "shop_backup", "complete", 900, 893, node="birch")
past_task(engine, "shop_backup", "ready", 893, 893, node="birch")
run("plan --live --images=false --maintenance").says("availability drain birch").lacks("shop_backup at 1")
