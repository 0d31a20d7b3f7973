"""1.1 failed its health check, exited with 0 when stopped, and was rolled back (as recorded on Engine 28.5.2). Its retry gets no tick."""
from mocks import Engine, put, run
from releases import past_task, release

STACK = """
services:
  till:
    image: example/till:1.0
    healthcheck: {test: [CMD, /ready], interval: 5s}
    deploy: {update_config: {order: start-first, failure_action: rollback}}
"""
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", STACK)
engine = Engine()
engine.deploy(STACK, running=False)
past_task(engine, "shop_till", "running", 3000, 2990)
release(engine, "shop_till", "example/till:1.1", "rollback_completed")
past_task(engine, "shop_till", "complete", 120, 102)
# Swarm prepared a successor, and dropped it before it had a container.
past_task(engine, "shop_till", "shutdown", 102, 100)["Status"]["ContainerStatus"] = {"ContainerID": "", "PID": 0, "ExitCode": 0}
service = engine.service("shop_till")
service["Spec"] = service.pop("PreviousSpec")
put("stack.yml", STACK.replace("1.0", "1.1"))
run("diff --live shop --images=false --fail-on warning").verdict("?!✗").exits(1)
