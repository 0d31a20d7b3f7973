"""The volume was renamed by mistake a minute ago. The revert returns to the data, and the empty volume must not be copied over it."""
from mocks import Engine, commit, put, run
from releases import past_task, release

STACK = """
services:
  db:
    image: postgres:17.5
    environment: {POSTGRES_PASSWORD_FILE: /run/secrets/db}
    secrets: [db]
    volumes: ["rows:/var/lib/postgresql/data"]
    deploy: {placement: {constraints: [node.hostname == alder]}}
volumes: {rows: {}}
secrets: {db: {external: true}}
"""
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", STACK)
engine = Engine()
engine.deploy(STACK, running=False)
commit()
past_task(engine, "shop_db", "shutdown", 900_000, 60)
put("stack.yml", STACK.replace("rows", "pgdata"))
commit()
release(engine, "shop_db", "postgres:17.5", "completed")
engine.service("shop_db")["Spec"]["TaskTemplate"]["ContainerSpec"]["Mounts"][0]["Source"] = "shop_pgdata"
past_task(engine, "shop_db", "running", 60, 55)
put("stack.yml", STACK)
commit()
run("diff --live --fail-on warning shop --images=false").exits(0).lacks("starts? (without its data|with an empty)|copy the data before").says("return to its data")
