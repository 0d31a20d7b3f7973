"""A release that half failed is undone by restoring the image of the failed service."""
import copy

from mocks import Engine, run, timestamp

engine = Engine()
engine.deploy("services: {api: {image: 'example/app:1.2'}, web: {image: 'example/app:1.2'}}", running=False)
for service in engine.services:
    service["PreviousSpec"] = copy.deepcopy(service["Spec"])
    service["PreviousSpec"]["TaskTemplate"]["ContainerSpec"]["Image"] = "example/app:1.1"
engine.add_task("shop_api", "failed", "shutdown")
engine.service("shop_api")["UpdateStatus"] = {"State": "paused", "StartedAt": timestamp(), "Message": "paused"}
engine.add_task("shop_web", "running")
run("watch shop --timeout 20s").exits(1).says("--image example/app:1.1 .*shop_api")
