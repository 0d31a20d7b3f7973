"""Another digest might be the fix, so the gate lets it through."""
import copy

from mocks import Engine, Registry, commit, put, run, timestamp
from releases import past_task


def release(name, image, state, ago):
    """Gives a service a new image, and leaves its tasks as they are."""
    service = engine.service(name)
    service["PreviousSpec"], service["Spec"] = service["Spec"], copy.deepcopy(service["Spec"])
    service["Spec"]["TaskTemplate"]["ContainerSpec"]["Image"] = image
    service["Spec"]["Labels"]["com.docker.stack.image"] = image.partition("@")[0]
    service |= {"UpdatedAt": timestamp(ago), "UpdateStatus": {"State": state, "StartedAt": timestamp(ago), "Message": state}}
    return service


registry = Registry()
good, bad, newer = (registry.push(f"till:{it}") for it in ("a1", "b2", "c3"))
STACK = f"""
services:
  till:
    image: {good}
    deploy:
      replicas: 2
"""
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", STACK)
commit()
engine = Engine(registry)
engine.deploy(STACK, running=False)
past_task(engine, "shop_till", "running", 3000, 2990)
past_task(engine, "shop_till", "shutdown", 3000, 55, slot=2)
release("shop_till", bad + "@" + registry.images[bad]["Descriptor"]["digest"], "paused", 60)
for ago in (50, 40, 30, 12):
    past_task(engine, "shop_till", "failed", ago, ago - 7, slot=2)
past_task(engine, "shop_till", "ready", 4, 4, slot=2)
put("stack.yml", STACK.replace(good, newer))
run("diff --live --new --fail-on warning shop").says("The last working task can stop").exits(0)
