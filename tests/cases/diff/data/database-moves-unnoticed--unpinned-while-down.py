"""Removing the constraint also takes a database away from its dead node."""
from mocks import Engine, commit, put, run
from releases import past_task

STACK = """
services:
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
engine.node("birch")["Status"]["State"] = "down"
past_task(engine, "shop_db", "running", 3000, 2990, desired="shutdown", node="birch")
past_task(engine, "shop_db", "pending", 30, 30, node=None, error="no suitable node")
put("stack.yml", STACK.replace("node.labels.store == main", ""))
run(GATE).exits(1).says("stays on `birch`, which is down").lacks("copy the volume")
