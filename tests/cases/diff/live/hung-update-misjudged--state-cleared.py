"""Another deploy has cleared the state of the update, so only the tasks show that the old version runs."""
import copy

from mocks import Engine, put, run

STACK = "services: {site: {image: 'example/site:2.1', deploy: {replicas: 2}}}"
put("stack.yml", STACK)
engine = Engine()
engine.deploy(STACK)
engine.node("cedar")["Status"]["State"] = "down"
run("diff --live --exit-code --images=false").exits(0).says("cedar: this worker is down").lacks("not finished")
engine.service("shop_site")["PreviousSpec"] = engine.service("shop_site")["Spec"]
for task in engine.tasks:
    task["Spec"] = copy.deepcopy(task["Spec"])
    task["Spec"]["ContainerSpec"]["Image"] = "example/site:2.0"
run("diff --live --images=false").says("not finished, with 2 tasks of another version")
run("diff --live -c stack.yml shop --images=false").says("restart")
