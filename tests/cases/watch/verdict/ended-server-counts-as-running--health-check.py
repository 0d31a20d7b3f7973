"""Swarm stopped the unhealthy server, which exited with 0, so `on-failure` does not restart it. No task runs."""
from mocks import Engine, put, run

STACK = "services: {api: {image: 'example/api:1.2', ports: ['80:80'], healthcheck: {test: [CMD, /probe]}, deploy: {restart_policy: {condition: on-failure}}}}"
put("stack.yml", STACK)
put("deploy.sh", "docker stack deploy --resolve-image never -c stack.yml shop\n")
engine = Engine()
engine.deploy(STACK, running=False)
engine.add_task("shop_api", "complete", "shutdown")
run("watch shop --timeout 20s").exits(1).lacks("1/1 tasks run")
