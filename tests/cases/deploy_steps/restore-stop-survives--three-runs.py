"""The second run creates a lock without the stack's label, and then deploys the database. It says what to restore where, and
how to remove the lock. Once that is gone, the third run migrates and starts the writers, and the release after it has no
stop."""
import re

from migrating_shop import MOVED, STACK
from mocks import commit, put, run
from release_script import JOB, job, let_pass, release, remove_config, running, scale

put(".gitignore", "release.sh\n")
put("stack.yml", STACK)
commit()
engine = running(STACK)
scale(engine, "shop_api", 0)
let_pass(engine, hours=0.2)
put("stack.yml", MOVED)
commit()
run(JOB.replace("--fail-on warning", "")).exits(0)
done = release(swarm=engine)
lock = done.lock
done.deploys_in_order("db").leaves_out("migrate", "api").exits(3).says("restor").says("data-17")
done.says(rf"config (rm|remove) (-- )?{re.escape(lock)}").expect("shop_db" in lock, f"names the lock {lock}")
done.expect(done.locks[lock] < done.step_of("db"), "replaces the database before the lock exists")
labels = next(it["Spec"]["Labels"] for it in engine.configs if it["Spec"]["Name"] == lock)
done.expect("com.docker.stack.namespace" not in labels, "gives the lock the label of the stack")

let_pass(engine, hours=0.5)
remove_config(engine, lock)
done = job(engine).deploys_in_order("migrate", "api").leaves_out("db").exits(0)
done.expect(not done.locks and "replicas: 2" in done.sent, "creates another lock, or doesn't start the writer")
put("stack.yml", MOVED.replace("app:1.5", "app:1.6"))
commit()
job(engine).deploys_in_order("migrate", "api").exits(0)
