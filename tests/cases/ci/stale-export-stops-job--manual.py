"""The deploy job of the manual asks the swarm for its state, and the inventory for its firewalls."""
import os
import re
from pathlib import Path

from mocks import Engine, Run, commit, put, run

MANUAL = (Path(os.environ["LIB"]).parents[2] / "docs/deploying.md").read_text()
CHECK, DIFF = re.findall(r"- run: swarm-plan (.*)", MANUAL.partition("## A deploy job")[2])
STACK = """
services:
  reports:
    image: example/reports:1.0
    deploy: {placement: {constraints: [node.hostname == cedar]}}
  app:
    image: example/app:2.0
"""
SECRET = "    secrets: [token]\nsecrets: {token: {external: true}}\n"
RELEASE = STACK.replace("app:2.0", "app:2.1")


def job(stack: str) -> Run:
    put("stack.yml", stack)
    checked = run(f"{CHECK} --images=false")
    return checked if checked.code else run(f"{DIFF} --images=false")


put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", STACK)
commit()
engine = Engine()
engine.deploy(STACK, running=False)
engine.add_task("shop_app", "running")
task = engine.add_task("shop_reports", "running", node="cedar")
run("nodes export -o nodes.yml").exits(0)

job(STACK + SECRET).exits(1).says("token")
engine.add_secret("token")
job(STACK + SECRET).exits(0).says("app will restart")
job(STACK.replace("2.0", "${TAG}")).exits(1).says("TAG")
job(STACK + "    deploy: {placement: {constraints: [node.labels.disk == ssd]}}\n").exits(1).says("disk")

exported = Path("nodes.yml").read_text()
put("nodes.yml", exported.replace("  birch:\n", "  birch:\n    firewall: [7946]\n"))
job(RELEASE).exits(1).says("firewall of `birch` blocks 4789/udp").says(r"nodes\.yml:\d")
put("nodes.yml", exported)

engine.node("cedar")["Status"]["State"] = "down"
engine.set_state(task, "running", "shutdown")
job(RELEASE).exits(0).says("app will restart")
run("nodes export --update").says("cedar: state")
job(RELEASE).exits(0).says("app will restart")

# A deploy would make Swarm forget a pending replacement, so the job offers to release only the other service.
engine.add_task("shop_reports", "pending", node=None, error="no suitable node (1 node not available for new tasks)")
run(f"{CHECK} --images=false").exits(0)
job(RELEASE).exits(1).says("deploy-over-pending-task")
