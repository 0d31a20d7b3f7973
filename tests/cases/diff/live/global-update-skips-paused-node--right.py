"""A replicated task leaves a paused node in an update, so this release passes."""
from mocks import Engine, commit, put, run

STACK = """
services:
  app:
    image: example/app:2.0
    deploy: {replicas: 3}
"""
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", STACK)
commit()
engine = Engine()
engine.node("cedar")["Spec"]["Availability"] = "pause"
engine.deploy(STACK)
put("stack.yml", STACK.replace("app:2.0", "app:2.1"))
run("diff --live --new --fail-on warning --images=false shop").exits(0).verdict("✓")
