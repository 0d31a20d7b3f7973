"""Tasks that exited with the same code have the same error, even if only some of them missed their database."""
import json

from mocks import Engine, put, run

stack = "services: {web: {image: 'nginx:1.27', deploy: {replicas: 5, restart_policy: {condition: none}}}}\n"
put("stack.yml", stack)
engine = Engine()
engine.deploy(stack, running=False)
for slot, code in enumerate([1, 1, 1, 137, 137], start=1):
    engine.add_task("shop_web", "failed", "shutdown", slot=slot, error=f"task: non-zero exit ({code})")
snapshot = run("snapshot").exits(0).report
statuses = [it["Status"] for it in snapshot["tasks"] if it["Status"]["Err"].endswith("(1)")]

# The database is named once most of these tasks have missed it.
for status, suffix in zip(statuses[:2], ["", ", while its database shop_db was down"], strict=True):
    status["MissedDatabase"] = "shop_db"
    put("swarm.json", json.dumps(snapshot))
    diff = run("diff --snapshot swarm.json -c stack.yml shop --format json")
    diff.says(rf'"error": "task: non-zero exit \(1\){suffix}"').lacks(r"exit \(137\)")
