"""A migration that only its command names is awaited. Once it has failed, it blocks the steps after it."""
from mocks import Engine, put, run
from releases import release

STACK = """
services:
  schema: {image: 'example/app:1', command: app migrate, deploy: {restart_policy: {condition: none}}}
  web: {image: 'example/app:1'}
"""
STEPS = "diff --live shop --images=false --show steps"
engine = Engine()
engine.deploy(STACK)
engine.set_state(engine.tasks[0], "complete", "shutdown")
put("stack.yml", STACK.replace("app:1", "app:2"))
run(STEPS).says("--only schema .*--only web")

release(engine, "shop_schema", "example/app:2")
task = engine.add_task("shop_schema", "running")
run("watch shop --timeout 8s").exits(1).says("shop_schema is not ready")
run(STEPS).says("shop_schema still runs").lacks("--only")

engine.set_state(task, "failed", "shutdown")
for command in (STEPS, "watch shop", "diff --live --images=false"):
    run(command).says("service update --force --detach shop_schema").lacks("--only")

engine.add_task("shop_schema", "complete", "shutdown")
run(STEPS).exits(0).says("--only web.*✓")
