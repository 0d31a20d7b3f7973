"""Swarm calls the update completed, although a paused node keeps its old task. `watch` and `diff` name that node."""
from mocks import Engine, commit, put, run
from releases import release

STACK = "services: {agent: {image: 'example/agent:1.0', deploy: {mode: global}}}\n"
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", STACK.replace("1.0", "1.1"))
commit()
engine = Engine()
engine.deploy(STACK)
engine.node("cedar")["Spec"]["Availability"] = "pause"
release(engine, "shop_agent", "example/agent:1.1", "completed")
old = engine.tasks[2]
engine.tasks = [old]
for node in ("alder", "birch"):
    engine.add_task("shop_agent", "running", slot=0, node=node)

matches = engine._matches
engine._matches = lambda item, key, values: item is not old if key == "_up-to-date" else matches(item, key, values)
for command in ("diff --live --new --fail-on warning --images=false shop", "diff --live --images=false", "watch shop"):
    run(command).exits(0).verdict("!").says("paused node `?cedar").says("--availability active cedar")
