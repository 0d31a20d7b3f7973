"""Swarm has stopped the waiting task of a script, and created another. The last real run decides."""
from mocks import Engine, put, run
from releases import past_task

STACK = "services: {backup: {image: 'example/backup:1', deploy: {restart_policy: {delay: 1h}}}}"
put("stack.yml", STACK)
for last_run, code, verdict in (("complete", 0, "completed"), ("failed", 1, "waiting for its next run"), (None, 0, "completed")):
    engine = Engine()
    engine.deploy(STACK, running=False)
    if last_run:
        past_task(engine, "shop_backup", last_run, 900, 893)
    past_task(engine, "shop_backup", "shutdown", 893, 60)
    past_task(engine, "shop_backup", "ready", 60, 59)
    run("watch shop --timeout 40s").exits(code).says(verdict)
    run("diff --live shop --images=false --fail-on warning").exits(code)
