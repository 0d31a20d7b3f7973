"""A task that is still stopping after its replacement has started is no unfinished update."""
from mocks import Engine, put, run

STACK = "services: {web: {image: 'example/web:1.0', ports: ['80:80']}, app: {image: 'example/app:2.0'}}\n"
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", STACK.replace("app:2.0", "app:2.1"))
engine = Engine()
engine.deploy(STACK)
engine.add_task("shop_web", "running", "shutdown")
engine.add_task("shop_web", "running", "remove", slot=2, node="birch")
run("plan --live --images=false shop").exits(0).says("web [^:]* unchanged").lacks("did not finish")
run("diff --live --images=false shop").exits(0).says("1 service will restart").lacks("web")
