"""The label was lost, and the new constraint names the node that has the data. That is a repair."""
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
      replicas: 1
      placement: {constraints: [node.labels.store == main]}
volumes:
  data:
secrets:
  db: {external: true}
"""
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", STACK)
commit()
engine = Engine()
engine.deploy(STACK, running=False)
past_task(engine, "shop_db", "shutdown", 3000, 60, node="cedar")
past_task(engine, "shop_db", "pending", 60, 60, node=None, error="no suitable node (scheduling constraints not satisfied on 3 nodes)")
put("stack.yml", STACK.replace("node.labels.store == main", "node.hostname == cedar"))
run("diff --live --new --fail-on warning --images=false shop").says("cedar").lacks("without its data").exits(0)
