"""A migration without ports or callers is meant to end."""
from mocks import Engine, put, run

STACK = "services: {migrate: {image: 'example/api:1.2', command: [migrate], deploy: {restart_policy: {condition: on-failure}}}}"
put("stack.yml", STACK)
put("deploy.sh", "docker stack deploy --resolve-image never -c stack.yml shop\n")
engine = Engine()
engine.deploy(STACK, running=False)
engine.add_task("shop_migrate", "complete", "shutdown")
run("watch shop --timeout 20s").exits(0).says("1/1 tasks completed")
