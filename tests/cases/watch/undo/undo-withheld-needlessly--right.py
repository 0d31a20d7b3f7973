"""The failed release also pinned the database to the node with its data. A rollback would unpin it."""
from mocks import Engine, put, run
from releases import past_task, release

STACK = """
services:
  db:
    image: postgres:17.5
    environment: {POSTGRES_PASSWORD_FILE: /run/secrets/db}
    secrets: [db]
    volumes: ["rows:/var/lib/postgresql/data"]
volumes: {rows: {}}
secrets: {db: {external: true}}
"""
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", STACK)
engine = Engine()
engine.deploy(STACK, running=False)
past_task(engine, "shop_db", "shutdown", 3000, 20)
release(engine, "shop_db", "postgres:17.6", "paused")
engine.service("shop_db")["Spec"]["TaskTemplate"]["Placement"]["Constraints"] = ["node.hostname == alder"]
past_task(engine, "shop_db", "failed", 20, 12)
past_task(engine, "shop_db", "ready", 3, 3)
run("watch shop --timeout 20s").exits(1).lacks(r"service rollback (--\S+ )*shop_db")
