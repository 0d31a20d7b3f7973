"""A migration that has ended doesn't stop the next release. Neither does one that has failed, and that Swarm is trying again:
the release is its repair."""
from migrating_shop import STACK
from mocks import commit, put, run
from release_script import JOB, job, running, tasks_of

put(".gitignore", "release.sh\n")
put("stack.yml", STACK)
commit()
engine = running(STACK)
put("stack.yml", STACK.replace("app:1.4", "app:1.5"))
commit()
run(JOB).exits(0)
engine.set_state(tasks_of(engine, "shop_migrate")[0], "failed", "shutdown")
engine.add_task("shop_migrate", "running", "complete", slot=0)
job(engine).deploys_in_order("migrate", "api").exits(0)
