"""After the second run, the team gives up and reverts the commit. The job has no finding about data and no stop: it takes the
database back to its old volume, starts the writer, and removes the lock."""
from migrating_shop import MOVED, STACK
from mocks import commit, put, run
from release_script import JOB, has_config, let_pass, release, running, scale

put(".gitignore", "release.sh\n")
put("stack.yml", STACK)
commit()
engine = running(STACK)
scale(engine, "shop_api", 0)
let_pass(engine, hours=0.2)
put("stack.yml", MOVED)
commit()
run(JOB.replace("--fail-on warning", "")).exits(0)
lock = release(swarm=engine).exits(3).lock

let_pass(engine, hours=2)
put("stack.yml", STACK)
commit()
run(JOB).exits(0).lacks("data-left-behind|image-major-jump|without its data")
done = release(swarm=engine).deploys_in_order("db", "api").sends(image="postgres:16.8", source="data").exits(0)
done.expect(not done.locks and not has_config(engine, lock), "leaves a lock")
