"""The stored login expired during the update. Only a deploy sends a new one, as `watch` advises."""
import copy

from mocks import Engine, Registry, put, run, timestamp

registry = Registry()
old, new = registry.push("shop/api:1.0"), registry.push("shop/api:1.1", {"Cmd": ["/serve", "-v"]})
registry.log_in()
STACK = """
services:
  api:
    image: IMAGE
    deploy: {replicas: 2}
"""
put("deploy.sh", "docker stack deploy --with-registry-auth -c stack.yml shop\n")
put("stack.yml", STACK.replace("IMAGE", new))
engine = Engine(registry)
engine.deploy(STACK.replace("IMAGE", old))

# The release has stopped the first task, and is paused.
service = engine.service("shop_api")
service["PreviousSpec"], service["Spec"] = service["Spec"], copy.deepcopy(service["Spec"])
service["Spec"]["Labels"]["com.docker.stack.image"] = new
service["Spec"]["TaskTemplate"]["ContainerSpec"]["Image"] = pinned = new + "@" + registry.images[new]["Descriptor"]["digest"]
service["UpdateStatus"] = {"State": "paused", "StartedAt": timestamp(5), "Message": "update paused"}
engine.set_state(engine.tasks[0], "shutdown", "shutdown")
for _ in range(4):
    engine.add_task("shop_api", "rejected", "shutdown", error=f"No such image: {pinned}")
engine.add_task("shop_api", "preparing", "ready")
run("diff --live --fail-on warning shop").exits(0).says("api will restart")
