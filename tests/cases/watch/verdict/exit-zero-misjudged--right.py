"""After the rollback of an unhealthy 1.1, the release of 1.2 passes."""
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
put("stack.yml", STACK.replace("1.0", "1.2"))
run("diff --live shop --images=false --fail-on warning").exits(0).says("till will restart")
