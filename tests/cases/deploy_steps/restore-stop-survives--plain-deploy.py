"""A plain `docker stack deploy` would ignore the lock. So without `--script`, a lock is a warning of `data-left-behind`, even
if nothing else in the swarm shows the move any more."""
import re

from migrating_shop import MOVED, STACK
from mocks import commit, put, run
from release_script import JOB, LIVE, let_pass, release, remove_config, running, scale

put(".gitignore", "release.sh\n")
put("stack.yml", STACK)
commit()
engine = running(STACK)
scale(engine, "shop_api", 0)
put("stack.yml", MOVED)
commit()
run(JOB.replace("--fail-on warning", "")).exits(0)
lock = release(swarm=engine).exits(3).lock

let_pass(engine, hours=60)
del engine.service("shop_db")["PreviousSpec"]
engine.tasks = [it for it in engine.tasks if it["DesiredState"] != "shutdown"]
put("stack.yml", re.sub(r" *# swarm-plan.*\n", "", MOVED))
commit()
REVIEW = f"{LIVE} --select data-left-behind --fail-on warning -c stack.yml shop"
run(REVIEW).exits(1).says("data-left-behind").says("restor")
run(REVIEW.replace("--fail-on warning", "")).exits(0)
remove_config(engine, lock)
run(REVIEW).exits(0)
