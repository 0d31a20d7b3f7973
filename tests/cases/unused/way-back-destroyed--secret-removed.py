"""The rotation crashed, and a later deploy overwrote the previous spec. The revert needs the old secret, whose value nobody can read back."""
import copy

from mocks import Engine, put, run
from releases import past_task

STACK = """
services:
  front:
    image: example/front:1.0
  till:
    image: example/till:1.0
    secrets: [key]
secrets:
  key: {external: true, name: till_key_v1}
"""
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", STACK)
engine = Engine()
NEW = STACK.replace("till:1.0", "till:1.1").replace("key_v1", "key_v2")
engine.deploy(STACK, running=False)
engine.remove("shop_front", "shop_till")
engine.deploy(NEW, running=False)
put("stack.yml", NEW)
till = engine.service("shop_till")
past_task(engine, "shop_front", "running", 3000, 2990)
till["PreviousSpec"] = copy.deepcopy(till["Spec"])
for ago in (31, 24, 17, 10):
    past_task(engine, "shop_till", "failed", ago, ago - 7)
past_task(engine, "shop_till", "ready", 3, 3)
run("unused").says("shop_till is failing").lacks(r"secret rm (\S+ )*till_key_v1")
