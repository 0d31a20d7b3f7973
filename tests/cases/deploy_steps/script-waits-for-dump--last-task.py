"""The writer is at 0, but one of its tasks hasn't ended yet, so the script still waits. A task on a node that is down only
looks as if it ran, and holds up nothing."""
from migrating_shop import MOVED, STACK
from mocks import commit, put, run
from release_script import LIVE, release, running, scale

put(".gitignore", "release.sh\n")
put("stack.yml", STACK)
commit()
engine = running(STACK)
scale(engine, "shop_api", 0)
engine.add_task("shop_api", "running", "remove", node="birch")
put("stack.yml", MOVED)
commit()
REVIEW = f"{LIVE} --script release.sh -c stack.yml shop"
run(REVIEW).exits(0)
release(swarm=engine).changes_nothing().exits(3).says("api")
engine.node("birch")["Status"]["State"] = "down"
run(REVIEW).exits(0)
release(swarm=engine).deploys_in_order("db").leaves_out("migrate", "api").exits(3)
