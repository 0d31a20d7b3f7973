"""1.1 crashed and was reverted long ago. A drain now moves a healthy task of 1.0, and the report quotes the crash as the reason."""
import copy

from mocks import Engine, put, run, timestamp
from releases import past_task


def release(name, image, state):
    """Gives a service a new image, and leaves its tasks as they are."""
    service = engine.service(name)
    service["PreviousSpec"], service["Spec"] = service["Spec"], copy.deepcopy(service["Spec"])
    service["Spec"]["TaskTemplate"]["ContainerSpec"]["Image"] = service["Spec"]["Labels"]["com.docker.stack.image"] = image
    service |= {"UpdatedAt": timestamp(4), "UpdateStatus": {"State": state, "StartedAt": timestamp(4), "Message": state}}


STACK = """
services:
  till:
    image: example/till:1.0
    deploy: {replicas: 2}
"""
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", STACK)
engine = Engine()
engine.deploy(STACK, running=False)
release("shop_till", "example/till:1.1", "paused")
for slot in (1, 2):
    for ago in (9000, 8968):
        past_task(engine, "shop_till", "failed", ago, ago - 32, slot=slot)
release("shop_till", "example/till:1.0", "completed")
engine.service("shop_till")["UpdateStatus"] |= {"StartedAt": timestamp(8900), "CompletedAt": timestamp(8880)}
past_task(engine, "shop_till", "running", 8900, 8890, slot=1)
engine.node("birch")["Spec"]["Availability"] = "drain"
past_task(engine, "shop_till", "running", 8900, 8890, desired="shutdown", slot=2, node="birch")
past_task(engine, "shop_till", "ready", 1, 1, slot=2, node="cedar")
run("diff --live --images=false shop").exits(0).says("✓ no changes").lacks("non-zero exit|service-not-running")
