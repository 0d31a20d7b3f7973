"""A rollback of a job undoes nothing: it runs the old migration again (seen on Engine 28.5.2)."""
import copy

from mocks import Engine, run, timestamp

engine = Engine()
engine.deploy("services: {api: {image: 'example/app:1.2'}, migrate: {image: 'example/app:1.2', deploy: {mode: replicated-job}}}", running=False)
for service in engine.services:
    service["PreviousSpec"] = copy.deepcopy(service["Spec"])
    service["PreviousSpec"]["TaskTemplate"]["ContainerSpec"]["Image"] = "example/app:1.1"
engine.add_task("shop_api", "failed", "shutdown")
engine.service("shop_api")["UpdateStatus"] = {"State": "paused", "StartedAt": timestamp(), "Message": "paused"}
engine.add_task("shop_migrate", "complete", "complete", slot=0)
run("watch shop --timeout 20s").exits(1).lacks(r"service (rollback|update) [^#]*shop_migrate")
