"""More replicas replace no task, even if the service was updated earlier."""
from mocks import Engine, put, run

STACK = "services:\n  api:\n    image: example/api:1\n    deploy: {replicas: 2}\n"
put("stack.yml", STACK)
engine = Engine()
engine.deploy(STACK, running=False)
engine.service("shop_api")["UpdateStatus"] = {"State": "completed"}
engine.add_task("shop_api", "shutdown", "shutdown")
engine.add_task("shop_api", "running")
engine.add_task("shop_api", "starting", slot=2)
run("watch shop -c stack.yml --timeout 2s").says("1/2 tasks run").lacks("replaced|of ~")
