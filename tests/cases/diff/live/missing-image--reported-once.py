"""A release whose image was never pushed has one problem. No task will run without a digest."""
from mocks import Engine, Registry, put, run

registry = Registry()
image = registry.push("shop/api:1.0")
registry.log_in()
STACK = f"services: {{api: {{image: '{image}'}}}}"
put("deploy.sh", "docker stack deploy --with-registry-auth -c stack.yml shop\n")
Engine(registry).deploy(STACK)
put("stack.yml", STACK.replace("api:1.0", "api:1.1"))
run("diff --live --new --fail-on warning shop").exits(1).says("image-not-found").lacks("image-overwritten|nodes will reject")
