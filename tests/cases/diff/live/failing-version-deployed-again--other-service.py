"""The release of another service resumes the paused update too."""
from mocks import Engine, put, run
from releases import pause, release

STACK = "services: {api: {image: 'example/api:1', deploy: {replicas: 2}}, site: {image: 'example/site:1'}}"
engine = Engine()
engine.deploy(STACK)
engine.set_state(engine.tasks[0], "shutdown", "shutdown")
release(engine, "shop_api", "example/api:2")
pause(engine, "shop_api", times=3)
put("stack.yml", STACK.replace(":1", ":2"))

run("check --live --images=false").exits(1).says("failing-version-deployed")
report = run("diff --live shop --images=false --show steps").exits(1).says("shop_api.*example/api:1.*no steps.*✗")
report.says("--only site shop").lacks("--only [a-z,]*api")

put("swarm.json", run("snapshot").exits(0).stdout)
run("diff --snapshot swarm.json -s shop -c stack.yml").exits(1).says("failing-version-deployed")
