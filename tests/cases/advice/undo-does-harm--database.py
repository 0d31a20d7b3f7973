"""No undo crosses a major version of a database, and none is offered long after the last update."""
import copy

from mocks import Engine, run, timestamp

engine = Engine()
engine.deploy("services: {api: {image: 'example/app:1.2'}, db: {image: 'postgres:17.2'}}", running=False)
for name, image in (("shop_api", "example/app:1.1"), ("shop_db", "postgres:16.6")):
    service = engine.service(name)
    service["PreviousSpec"] = copy.deepcopy(service["Spec"])
    service["PreviousSpec"]["TaskTemplate"]["ContainerSpec"]["Image"] = image
for _ in range(8):
    engine.add_task("shop_api", "failed", "shutdown")
engine.add_task("shop_db", "failed", "shutdown")
db = engine.service("shop_db")
api = engine.service("shop_api")
db["UpdateStatus"] = api["UpdateStatus"] = {"State": "paused", "StartedAt": timestamp(), "Message": "paused"}
run("watch shop --timeout 2s").exits(1).says("rollback --detach shop_api").says("16 to 17").lacks("--detach shop_db")
db["UpdateStatus"] = api["UpdateStatus"] = {"State": "completed", "StartedAt": timestamp(90000), "CompletedAt": timestamp(86400)}
run("watch shop --timeout 2s").exits(1).lacks("rollback")
