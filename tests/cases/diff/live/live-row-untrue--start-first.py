"""With start-first, the old task outlasts a missing image, so no caller is affected."""
from mocks import Engine, Registry, commit, put, run

registry = Registry()
till, front = registry.push("till:1.0"), registry.push("front:1.0")
STACK = f"""
services:
  front:
    image: {front}
    environment: ["TILL_URL=http://till:8000"]
  till:
    image: {till}
    deploy:
      update_config:
        order: start-first
    healthcheck:
      test: [CMD, /ready]
"""
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", STACK)
commit()
engine = Engine(registry)
engine.deploy(STACK)
put("stack.yml", STACK.replace("till:1.0", "till:1.9"))
run("diff --live shop").exits(1).says("image-not-found").lacks("affects")
