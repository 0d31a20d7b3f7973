"""Every task of 1.1 has crashed, the update is paused, and the task of 1.0 still serves. On Engine 28.5.2, the next deploy
of the same spec stopped that task, and the service stayed down.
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
engine.add_task("shop_orders", "ready", "ready")
put("stack.yml", STACK.replace("1.0", "1.1"))
run("diff --live shop --images=false --fail-on warning").exits(1).verdict("?!✗")
