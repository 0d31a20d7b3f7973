"""The migration of 1.0 completed, and that of 1.1 failed. Another deploy does not run it again (Engine 28.5.2).
"""
from mocks import Engine, put, run
from releases import pause, release

STACK = """
services:
  migrate:
    image: example/orders:1.0
    command: python manage.py migrate
    deploy: {restart_policy: {condition: none}}
"""
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
engine = Engine()
engine.deploy(STACK)
engine.set_state(engine.tasks[0], "complete", "shutdown")
release(engine, "shop_migrate", "example/orders:1.1")
pause(engine, "shop_migrate")
put("stack.yml", STACK.replace("1.0", "1.1"))
run("diff --live shop --images=false").exits(0, 1).verdict("?!✗")
