"""A task failed long before someone rolled the service back. It is not the reason."""
import copy

from mocks import Engine, run, timestamp

engine = Engine()
engine.deploy("services: {web: {image: 'example/web:1.2'}}")
engine.add_task("shop_web", "failed", "shutdown")["CreatedAt"] = timestamp(600)
service = engine.service("shop_web")
service["PreviousSpec"] = copy.deepcopy(service["Spec"])
service["PreviousSpec"]["TaskTemplate"]["ContainerSpec"]["Image"] = "example/web:1.3"
service["UpdateStatus"] = {"State": "rollback_completed", "StartedAt": timestamp(10), "Message": "rollback completed"}
run("watch shop").says("by hand").lacks("exit code 1")
