"""The last run of an hourly script decides, and `watch` does not wait for the next one."""
from mocks import Engine, put, run
from releases import past_task

STACK = "services: {backup: {image: 'example/backup:1', deploy: {restart_policy: {delay: 1h}}}}"
put("stack.yml", STACK)
for state, code, verdict in (("complete", 0, "✓"), ("failed", 1, "failed, and is waiting for its next run")):
    engine = Engine()
    engine.deploy(STACK, running=False)
    past_task(engine, "shop_backup", "complete", 7300, 3700)
    past_task(engine, "shop_backup", state, 3700, 100)
    past_task(engine, "shop_backup", "ready", 100, 99)
    run("watch shop").exits(code).says(verdict)
    run("diff --live shop --images=false --fail-on warning").exits(code)
