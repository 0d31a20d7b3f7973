"""The undo has replaced one of two crashing tasks so far. The revert of the stack file passes the deploy job."""
from mocks import Engine, put, run
from releases import crash_loop, past_task, release

STACK = "services: {till: {image: 'example/till:1.0', healthcheck: {test: [CMD, /ready]}, deploy: {replicas: 2}}}"
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", STACK)
for state in ("updating", "rollback_started"):
    engine = Engine()
    engine.deploy(STACK, running=False)
    release(engine, "shop_till", "example/till:1.1", "paused")
    for ago in (24, 17, 10):
        past_task(engine, "shop_till", "failed", ago, ago - 7)
    crash_loop(engine, "shop_till", slot=2)
    release(engine, "shop_till", "example/till:1.0", state)
    past_task(engine, "shop_till", "starting", 2, 1, desired="running")
    run("diff --live --new --fail-on warning --images=false shop").exits(0).says("till").lacks("non-zero exit")
