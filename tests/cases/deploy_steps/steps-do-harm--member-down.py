"""The member that is down goes first. If no step repairs it, there are none."""
from mocks import Engine, put, run

MEMBER = "  kv%d: {image: 'example/kv:1', environment: {PEERS: 'kv1,kv2,kv3'}}\n"
STACK = "services:\n" + "".join(MEMBER % it for it in (1, 2, 3))
engine = Engine()
engine.deploy(STACK)
engine.set_state(engine.tasks[2], "failed", "shutdown")

put("stack.yml", STACK.replace("kv:1", "kv:2"))
run("diff --live shop --images=false --show steps").says("--only kv3.*--only kv1.*--only kv2")
put("stack.yml", STACK.replace("kv:1", "kv:2", 2))
run("diff --live shop --images=false --show steps").says("no steps.*shop_kv3 is down").lacks("--only")
