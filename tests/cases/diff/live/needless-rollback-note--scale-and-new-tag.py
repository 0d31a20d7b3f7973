"""Notes about rollbacks appear only where they are worth acting on."""
import copy

from mocks import Engine, put, run

STACK = "services:\n  api:\n    image: example/api:1\n    deploy: {replicas: 2, labels: {team: a}}\n"
engine = Engine()
engine.deploy(STACK)
service = engine.service("shop_api")
service["PreviousSpec"] = copy.deepcopy(service["Spec"])
service["PreviousSpec"]["TaskTemplate"]["ContainerSpec"]["Image"] = "example/api:2@sha256:" + "ab" * 32


def diff(old, new):
    put("stack.yml", STACK.replace(old, new))
    return run("diff -c stack.yml shop --images=false")


diff("replicas: 2", "replicas: 4").exits(0).lacks("rollback")
diff("team: a", "team: b").says("cannot go back to example/api:2@sha256:(ab){6}\\.")
# After `docker service rollback`, the previous spec is the version that was given up.
service["UpdateStatus"] = {"State": "rollback_completed"}
diff("api:1", "api:3").lacks("was rolled back before")
diff("api:1", "api:2").says("was rolled back before")
