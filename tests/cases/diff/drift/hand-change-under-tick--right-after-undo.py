"""An undo restores the image of one commit, keeps the other settings of the next, and sorts the mounts."""
from mocks import Engine, commit, put, run

STACK = "services: {till: {image: 'example/till:%d', volumes: ['/b:/b:ro', '/a:/a:ro'], deploy: {labels: [release=%d]}}}"
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
for release in (1, 2, 3):
    put("stack.yml", STACK % (release, release))
    commit()
engine = Engine()
engine.deploy(STACK % (2, 2), running=False)
spec = engine.service("shop_till")["Spec"]
spec["TaskTemplate"]["ContainerSpec"]["Image"] = "example/till:1"
spec["TaskTemplate"]["ContainerSpec"]["Mounts"].reverse()
engine.add_task("shop_till", "running")

for label in ("example/till:2", "example/till:1"):
    spec["Labels"]["com.docker.stack.image"] = label
    run("diff --live shop --images=false --fail-on warning").exits(0).lacks("by hand|manual")
    run("diff --live --images=false").says("runs revision")
