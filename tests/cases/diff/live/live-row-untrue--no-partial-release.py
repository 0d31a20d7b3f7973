"""The only changed service needs the database that is down, so the report says why it offers no command."""
from mocks import Engine, commit, put, run
from releases import past_task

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
engine.node("birch")["Status"]["State"] = "down"
past_task(engine, "shop_db", "running", 3000, 2990, desired="shutdown", node="birch")
past_task(engine, "shop_db", "pending", 30, 30, node=None, error="no suitable node")
run(GATE).exits(1).says("on their own, because `shop_till` depends on `shop_db`").says("`birch`, which is down").lacks("--only")
