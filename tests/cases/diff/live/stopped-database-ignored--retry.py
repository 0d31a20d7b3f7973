"""A release that crashed without its database may be repeated, unless it also crashes with it."""
from mocks import Engine, commit, put, run
from releases import crash_loop, past_task, release

STACK = """
services:
  till:
    image: example/till:1.0
    environment: {DB_HOST: db}
    deploy: {replicas: 2}
  db:
    image: postgres:16.4
    environment: {POSTGRES_PASSWORD_FILE: /run/secrets/db}
    secrets: [db]
    volumes: ["data:/var/lib/postgresql/data"]
    deploy:
      placement: {constraints: [node.labels.store == main]}
volumes:
  data:
secrets:
  db: {external: true}
"""
GATE = "diff --live --new --fail-on warning --images=false shop"
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", STACK)
commit()
engine = Engine()
engine.deploy(STACK, running=False)
engine.node("birch")["Spec"]["Labels"]["store"] = "main"
for slot in (1, 2):
    past_task(engine, "shop_till", "running", 3000, 2990, slot=slot)
put("stack.yml", STACK.replace("till:1.0", "till:1.1"))
past_task(engine, "shop_db", "shutdown", 3000, 120, node="birch")
past_task(engine, "shop_db", "running", 40, 35, node="birch")
release(engine, "shop_till", "example/till:1.1", "paused")
past_task(engine, "shop_till", "failed", 60, 55, slot=2)
run("watch shop").exits(1).says("failed while shop_db was down").lacks("To undo it")
run(GATE).exits(0).says("while its database shop_db was down")

crash_loop(engine, "shop_till", slot=2)
run(GATE).exits(1).says("failing-version-deployed")
