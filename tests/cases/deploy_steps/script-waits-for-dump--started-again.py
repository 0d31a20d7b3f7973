"""The writer was at 0 during the review, and an autoscaler starts it before the script runs. The script replaces no database
under it, and asks for a new review."""
from migrating_shop import MOVED, STACK
from mocks import commit, put, run
from release_script import LIVE, release, running, scale

put(".gitignore", "release.sh\n")
put("stack.yml", STACK)
commit()
engine = running(STACK)
scale(engine, "shop_api", 0)
put("stack.yml", MOVED)
commit()
run(f"{LIVE} --script release.sh -c stack.yml shop").exits(0)
scale(engine, "shop_api", 1)
release(swarm=engine).leaves_out("db", "migrate", "api").exits(1).says(r"\bdiff\b")
