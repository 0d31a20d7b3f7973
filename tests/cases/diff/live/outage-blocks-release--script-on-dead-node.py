"""A scheduled script waits on a node that is down. An unrelated release changes nothing about that, and passes."""
from mocks import Engine, put, run
from releases import past_task

STACK = """
services:
  site: {image: 'example/site:1'}
  backup:
    image: example/backup:1
    deploy: {restart_policy: {delay: 1h}, placement: {constraints: [node.hostname == cedar]}}
"""
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
engine = Engine()
engine.deploy(STACK, running=False)
past_task(engine, "shop_site", "running", 3000, 2990)
past_task(engine, "shop_backup", "complete", 900, 893, node="cedar")
past_task(engine, "shop_backup", "ready", 893, 893, node="cedar")
engine.node("cedar")["Status"]["State"] = "down"
put("stack.yml", STACK.replace("site:1", "site:2"))
run("diff --live --new --fail-on warning --images=false shop").exits(0).says("`cedar`, but it is down")
