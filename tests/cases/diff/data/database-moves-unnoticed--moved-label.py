"""The database has followed its label to an empty node. That blocks no release, and a comment accepts it."""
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
past_task(engine, "shop_db", "rejected", 3000, 60, node="cedar", error="assigned node no longer meets constraints")
past_task(engine, "shop_db", "running", 60, 55, node="birch")
run("check --live --images=false shop").says("has moved to `birch` without its data")
put("stack.yml", STACK.replace("16.4", "16.5"))
run(GATE).exits(0).verdict("!").says(r"from `cedar`.*ignore\[data-left-behind: cedar\]")

put("stack.yml", STACK.replace("  db:\n", "  # swarm-plan: ignore[data-left-behind: cedar] copied\n  db:\n"))
run(GATE).exits(0).verdict("✓")
