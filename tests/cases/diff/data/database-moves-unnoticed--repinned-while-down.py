"""The data is on a dead node. With the new constraint, Engine 28.5.2 started an empty database elsewhere, so the gate must stop."""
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
engine.node("cedar")["Spec"]["Labels"]["store"] = "main"
engine.node("cedar")["Status"]["State"] = "down"
past_task(engine, "shop_db", "running", 3000, 2990, desired="shutdown", node="cedar")
past_task(engine, "shop_db", "pending", 30, 30, node=None,
          error="no suitable node (scheduling constraints not satisfied on 2 nodes; 1 node not available for new tasks)")
put("stack.yml", STACK.replace("node.labels.store == main", "node.hostname == birch"))
run("diff --live --new --fail-on warning --images=false shop").says("data-left-behind|without its data").exits(1)
