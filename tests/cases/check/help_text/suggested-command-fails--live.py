"""Each `swarm-plan` command that a report on a troubled swarm suggests runs as printed, and reaches that swarm."""
import os
import re

from mocks import Engine, commit, expect, put, run

STACK = """
services:
  api: {image: 'example/api:1', deploy: {restart_policy: {delay: 1s}}}
  site: {image: 'example/site:1'}
  store: {image: 'example/store:1', deploy: {placement: {constraints: [node.labels.disk == ssd]}}}
"""
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", STACK.replace("site:1", "site:2"))
commit()
no_engine = os.environ["DOCKER_HOST"]
engine = Engine()
os.environ |= {"DOCKER_HOST": no_engine, "COLUMNS": "1000"}
engine.deploy(STACK, running=False)
engine.add_secret("shop_old", {"com.docker.stack.namespace": "shop"})
engine.add_task("shop_site", "running")
engine.add_task("shop_store", "pending", node=None, error="no suitable node")
for _ in range(8):
    engine.add_task("shop_api", "failed", "shutdown")

suggested = set()
for command in ("check --live", "diff --live", "diff --live shop", "plan --live", "ports --live", "unused", "watch shop"):
    report = run(f"{command} --host {engine.host}").exits(0, 1).output
    quoted = re.findall(r"`swarm-plan ([^`]+)`", report)
    plain = re.findall(r"(?<!`)swarm-plan (.+?)(?:\)|  |$)", report, re.MULTILINE)
    suggested |= {" ".join(it.split()) for it in quoted + plain}

expect(f"watch --host {engine.host} shop" in suggested, f"no report suggests `watch`: {suggested}")
for command in sorted(suggested):
    # The second command of a pipe deploys, which the mock Engine refuses. The lab runs those.
    first, pipe, _ = command.partition(" | ")
    run(first).exits(*((0,) if pipe else (0, 1)))
