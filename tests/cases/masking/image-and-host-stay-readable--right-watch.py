"""`watch` shows no tag from an ignored env file. Nor does `diff` show a key just because the swarm already has it as a tag."""
from mocks import Engine, put, run
from past import HOUR, release
from private_env import LIVE, with_ignored_env

STACK = "services:\n  site:\n    image: example/site:%s\n"
KEY = "Xq7Lm2Vw9RtKp4Zc"

engine = Engine()
engine.deploy(STACK % KEY, running=False)
for _ in range(3):
    engine.add_task("shop_site", "rejected", "shutdown", error=f"No such image: example/site:{KEY}")
with_ignored_env(f"BATCH={KEY}\n")
release(STACK % "1", ago=80 * HOUR)
put("stack.yml", STACK % "${BATCH}")
run(LIVE).says("No such image").hides(KEY)

with_ignored_env(f"BATCH={KEY}\n")
release(STACK % "${BATCH}", ago=80 * HOUR)
run("watch shop --timeout 20s").says("No such image").hides(KEY)
