"""Another version may repair a paused update. So does the same version, once one of its tasks runs.
"""
from mocks import Engine, put, run
from releases import pause, release

STACK = """
services:
  orders:
    image: example/orders:1.0
    healthcheck: {test: [CMD, /ready], interval: 5s}
    deploy: {update_config: {order: start-first}}
"""
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
engine = Engine()
engine.deploy(STACK)
release(engine, "shop_orders", "example/orders:1.1")
pause(engine, "shop_orders", times=3)
task = engine.add_task("shop_orders", "ready", "ready")
put("stack.yml", STACK.replace("1.0", "1.2"))
run("diff --live shop --images=false").exits(0)
engine.set_state(task, "running")
put("stack.yml", STACK.replace("1.0", "1.1"))
run("diff --live shop --images=false").exits(0).says("orders will restart")
