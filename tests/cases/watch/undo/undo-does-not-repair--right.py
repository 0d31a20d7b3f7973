"""After one bad release, the way back to 1.0 is offered.
"""
from mocks import Engine, put, run
from releases import pause, release

STACK = """
services:
  orders:
    image: example/orders:1.0
    healthcheck: {test: [CMD, /ready], interval: 5s}
    deploy: {replicas: 2}
"""
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
engine = Engine()
engine.deploy(STACK)
engine.set_state(engine.tasks[0], "shutdown", "shutdown")
release(engine, "shop_orders", "example/orders:1.1")
pause(engine, "shop_orders", times=3)
put("stack.yml", STACK.replace("1.0", "1.1"))
run("watch shop --timeout 20s").exits(1).says(r"service rollback (--\S+ )*shop_orders|--image example/orders:1.0")
