"""A variable that the settings list under `given` is expected to lack a value here, so it changes no verdict."""
from mocks import Engine, commit, put, run

STACK = """
services:
  web:
    image: example/web:%s
    environment: {LOG_LEVEL: %s}
    healthcheck: {test: [CMD, /bin/ready], interval: 3s}
    deploy: {replicas: 3}
"""
put("stack.yml", STACK % ("${TAG}", "info"))
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
commit()
Engine().deploy(STACK % ("1.4", "info"))
put("stack.yml", STACK % ("${TAG}", "debug"))
run("diff --live --images=false shop").exits(0).says("TAG").lacks("✓")

put("swarm-plan.toml", 'given = ["TAG"]\n')
run("diff --live --images=false shop").exits(0).says("✓")
