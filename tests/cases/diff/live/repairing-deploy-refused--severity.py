"""Deploying a failed version again is an error only if it is certain to fail again."""
from mocks import Engine, commit, put, run
from releases import pause, release

STACK = """
services:
  api: {image: 'example/api:1', environment: {DB_HOST: db}, deploy: {replicas: 2, restart_policy: {max_attempts: 3}}}
  db: {image: 'example/db:1'}
"""
RELEASE = STACK.replace("api:1", "api:2")
DIFF = "diff --live --new shop --images=false"
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", RELEASE)
commit()
engine = Engine()
engine.deploy(STACK)
engine.set_state(engine.tasks[0], "shutdown", "shutdown")
release(engine, "shop_api", "example/api:2")
pause(engine, "shop_api", times=3)


def warns():
    run(DIFF).exits(0).says("failing-version-deployed.*deploy once without")
    run(f"{DIFF} --fail-on warning").exits(1)


# Swarm has used up its attempts.
warns()
next_task = engine.add_task("shop_api", "ready", "ready")
run(DIFF).exits(1).says("failing-version-deployed")

put("stack.yml", RELEASE.replace("db:1", "db:2"))
warns()

put("stack.yml", RELEASE.replace("replicas: 2", "replicas: 0"))
commit()
run(f"{DIFF} --fail-on warning").exits(0)

put("stack.yml", RELEASE)
engine.set_state(next_task, "rejected", "ready", "No such image: example/api:2")
warns()
run(f"{DIFF} --fail-on warning --with-registry-auth").exits(0)

# A revert replaces no running task, but fills the empty slot.
put("stack.yml", STACK)
run(f"{DIFF} --fail-on warning").exits(0)
