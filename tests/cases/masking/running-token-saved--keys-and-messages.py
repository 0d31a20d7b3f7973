"""A secret of the shell stays out of a snapshot, also in a key or a message. The snapshot still compares."""
from pathlib import Path

from mocks import Engine, expect, run
from past import new_repository, release

TOKEN = "walnut-harbor-pebble"
STACK = """services:
  agent:
    image: example/agent:1.4
    deploy:
      labels: ["hook.${API_TOKEN}.path=/in"]
"""

new_repository()
release(STACK)
engine = Engine()
engine.deploy(STACK.replace("${API_TOKEN}", TOKEN))
run("snapshot -o swarm.json", API_TOKEN=TOKEN).exits(0)
run("diff --snapshot swarm.json --images=false --exit-code shop", API_TOKEN=TOKEN).exits(0).says("no changes")

service = engine.service("shop_agent")
service["Spec"]["TaskTemplate"]["ContainerSpec"]["Env"] = [TOKEN, f"KEY_{TOKEN}=1"]
service["UpdateStatus"] = {"State": "paused", "Message": f"paused for {TOKEN}"}
engine.add_task("shop_agent", "failed", "shutdown", error=f"cannot reach {TOKEN} now")
run("snapshot -o swarm.json", API_TOKEN=TOKEN).exits(0)
saved = Path("swarm.json").read_text()
expect("cannot reach" in saved and TOKEN not in saved, "the snapshot has the token")
