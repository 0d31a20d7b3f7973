"""The version in the stack file is the one that crashes, and a deploy would stop the last working task."""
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
past_task(engine, "shop_till", "running", 3000, 2990, slot=2)
release("shop_till", "example/till:1.1", "paused")
for ago in (24, 17, 10):
    past_task(engine, "shop_till", "failed", ago, ago - 7)
past_task(engine, "shop_till", "ready", 3, 3)
put("stack.yml", STACK.replace("1.0", "1.1"))
run("diff --live --new --fail-on warning --images=false shop").says("failing-version-deployed").exits(1)
