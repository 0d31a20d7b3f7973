"""While the lock exists, each job stops again, and repeats how to go on. That also holds after a weekend, and after somebody
has updated the writer by hand. `unused` doesn't offer to remove the lock."""
import re

from migrating_shop import MOVED, STACK
from mocks import commit, put, run
from release_script import JOB, edit, job, let_pass, release, running, scale

put(".gitignore", "release.sh\n")
put("stack.yml", STACK)
commit()
engine = running(STACK)
scale(engine, "shop_api", 0)
let_pass(engine, hours=0.2)
put("stack.yml", MOVED)
commit()
REVIEW = JOB.replace("--fail-on warning", "")
run(REVIEW).exits(0)
lock = release(swarm=engine).exits(3).lock

let_pass(engine, hours=60)
job(engine).changes_nothing().exits(3).says("restor").says(rf"config (rm|remove) (-- )?{re.escape(lock)}")
edit(engine, "shop_api")["TaskTemplate"]["ForceUpdate"] = 1
run(REVIEW).exits(0)
release(swarm=engine).changes_nothing().exits(3)
answer = run("unused --format json").exits(0, 1)
answer.expect(lock not in " ".join(answer.report["commands"]), "offers to remove the lock")
