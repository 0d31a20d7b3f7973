"""A second `service rollback` has brought the crashing 1.1 back. 1.0 works, and the report shows the way to it."""
import copy

from mocks import Engine, put, run, timestamp
from releases import past_task


def release(name, image, state, by_hand=False):
    """Gives a service a new image, and leaves its tasks as they are."""
    service = engine.service(name)
    service["PreviousSpec"], service["Spec"] = service["Spec"], copy.deepcopy(service["Spec"])
    service["Spec"]["TaskTemplate"]["ContainerSpec"]["Image"] = image
    if not by_hand:
        service["Spec"]["Labels"]["com.docker.stack.image"] = image
    service |= {"UpdatedAt": timestamp(), "UpdateStatus": {"State": state, "StartedAt": timestamp(30), "Message": state}}


STACK = """
services:
  till:
    image: example/till:1.0
    deploy: {replicas: 1}
"""
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", STACK)
engine = Engine()
engine.deploy(STACK, running=False)
past_task(engine, "shop_till", "shutdown", 3000, 90)
release("shop_till", "example/till:1.1", "paused")
past_task(engine, "shop_till", "failed", 90, 85)
release("shop_till", "example/till:1.0", "rollback_completed")
past_task(engine, "shop_till", "shutdown", 80, 15)
release("shop_till", "example/till:1.1", "rollback_paused")
past_task(engine, "shop_till", "failed", 15, 8)
past_task(engine, "shop_till", "ready", 3, 3)
put("stack.yml", STACK.replace("1.0", "1.1"))
run("watch shop --timeout 20s").exits(1).says("--image example/till:1.0")
