"""No undo goes back over data that a database might have converted, and none is offered long after the last update."""
import copy

from mocks import Engine, run, timestamp

engine = Engine()
engine.deploy("services: {api: {image: 'example/app:1.2'}, db: {image: 'mysql:8.4', volumes: ['rows:/var/lib/mysql']}}\nvolumes: {rows: {}}", running=False)
for name, image in (("shop_api", "example/app:1.1"), ("shop_db", "mysql:8.0")):
    service = engine.service(name)
    service["PreviousSpec"] = copy.deepcopy(service["Spec"])
    service["PreviousSpec"]["TaskTemplate"]["ContainerSpec"]["Image"] = image
for _ in range(8):
    engine.add_task("shop_api", "failed", "shutdown")
engine.add_task("shop_db", "failed", "shutdown")
db = engine.service("shop_db")
api = engine.service("shop_api")
db["UpdateStatus"] = api["UpdateStatus"] = {"State": "paused", "StartedAt": timestamp(), "Message": "paused"}
run("watch shop --timeout 2s").exits(1).says("shop_api # restores").says("8.0 to 8.4").lacks("shop_db #")
db["UpdateStatus"] = api["UpdateStatus"] = {"State": "completed", "StartedAt": timestamp(90000), "CompletedAt": timestamp(86400)}
run("watch shop --timeout 2s").exits(1).lacks("To undo")
