"""The release crashes without its cache. This deploy creates the cache, so a further failure is not certain."""
import copy

from mocks import Engine, commit, put, run, timestamp

STACK = """
services:
  app:
    image: registry.example.org/club/app:3
    environment: {CACHE_URL: "redis://cache:6379"}
    deploy: {replicas: 3}
"""
CACHE = "  cache: {image: 'redis:7.4'}\n"

put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
engine = Engine()
engine.deploy(STACK)
RELEASE = STACK.replace("app:3", "app:4")
put("stack.yml", RELEASE)
commit()

# Version 4 fails in the first slot, and Swarm pauses the update.
app = engine.service("shop_app")
app["PreviousSpec"], app["Spec"] = app["Spec"], copy.deepcopy(app["Spec"])
image = "registry.example.org/club/app:4"
app["Spec"]["TaskTemplate"]["ContainerSpec"]["Image"] = app["Spec"]["Labels"]["com.docker.stack.image"] = image
engine.set_state(next(it for it in engine.tasks if it["ServiceID"] == app["ID"]), "shutdown", "shutdown")
for _ in range(3):
    engine.add_task("shop_app", "failed", "shutdown")
engine.add_task("shop_app", "ready", "ready")
app["UpdateStatus"] = {"State": "paused", "StartedAt": timestamp(5), "Message": "update paused"}

put("stack.yml", RELEASE + CACHE)
run("diff --live --fail-on warning shop --images=false").exits(0).says("cache will be created")
