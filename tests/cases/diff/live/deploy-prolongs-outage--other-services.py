"""The command for the other services works, and leaves out a service that cannot start without the one that is down."""
from mocks import Engine, put, run
from releases import past_task

STACK = """
services:
  front: {image: 'example/front:1.0', environment: {MODE: '${MODE:-test}'}}
  api: {image: 'example/api:1.0', environment: {DB_HOST: db}}
  db: {image: 'example/db:3', deploy: {placement: {constraints: [node.hostname == cedar]}}}
"""
put("deploy.sh", "docker stack deploy --prune --with-registry-auth -c stack.yml shop\n")
engine = Engine()
engine.deploy(STACK)
engine.tasks = [it for it in engine.tasks if it["ServiceID"] != engine.service("shop_db")["ID"]]
engine.node("cedar")["Spec"]["Availability"] = "drain"
past_task(engine, "shop_db", "pending", 25, 25, node=None, error="no suitable node")
put("stack.yml", STACK.replace("1.0", "1.1"))

for stack in ("shop", "-c stack.yml shop"):
    report = run(f"diff --live --new --fail-on warning --images=false {stack}").exits(1).says("export .*MODE")
    report.says(r"--only front (-c stack.yml )?shop \| swarm-plan watch -- docker stack deploy --with-registry-auth -c - shop")
run("config --only front shop").exits(0).says("front:1.1").lacks("example/db")
run("diff --live --new --images=false shop").exits(0).says("deploy-over-pending-task")
run("diff --live --new --fail-on warning --images=false").exits(1).says("might forget")
