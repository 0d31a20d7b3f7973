"""A reboot ended the task of version 1, before or after version 2 replaced it. Version 1 is still the good one."""
from mocks import Engine, put, run
from releases import past_task, release

STACK = "services: {api: {image: 'example/api:1'}}"
put("stack.yml", STACK)
for created, reported in ((9000, 41), (300, 5)):
    engine = Engine()
    engine.deploy(STACK, running=False)
    past_task(engine, "shop_api", "failed", created, reported, error="task: non-zero exit (255)")
    release(engine, "shop_api", "example/api:2", "paused")
    past_task(engine, "shop_api", "failed", 40, 30)
    run("watch shop").exits(1).says("--image example/api:1")
    run("diff --live shop --images=false --fail-on warning").exits(0)
