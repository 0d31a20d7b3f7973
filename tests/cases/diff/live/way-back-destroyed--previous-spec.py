"""Only the previous spec still has the working version. Any deploy overwrites it, so only a repair may pass."""
from mocks import Engine, put, run
from releases import crash_loop, past_task, release

STACK = """
services:
  front: {image: 'example/front:1.0'}
  till: {image: 'example/till:1.0', deploy: {replicas: 1}}
"""
JOB = "diff --live --new --fail-on warning --images=false shop"
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
engine = Engine()
engine.deploy(STACK, running=False)
past_task(engine, "shop_front", "running", 3000, 2990)
release(engine, "shop_till", "example/till:1.1", "paused")
crash_loop(engine, "shop_till")

UNRELATED = STACK.replace("till:1.0", "till:1.1").replace("front:1.0", "front:2.0")
put("stack.yml", UNRELATED)
run(JOB).exits(1).says("overwrite the previous version").says("example/till:1.0").says("config --only front shop")

for repair in (STACK, STACK.replace("till:1.0", "till:1.2"), UNRELATED.replace("replicas: 1", "replicas: 0")):
    put("stack.yml", repair)
    run(JOB).exits(0).says("till")

# Once the previous spec is lost, another deploy does no further harm.
release(engine, "shop_till", "example/till:1.1")
put("stack.yml", UNRELATED)
run(JOB).exits(0).says("service-not-running")
