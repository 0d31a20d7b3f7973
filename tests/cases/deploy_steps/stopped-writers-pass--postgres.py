"""The operator has stopped the writer for the dump, as the first run asks. The job passes without a further comment, and
doesn't advise `replicas: 0`. So does the job that starts the writer, also days after the move. Without `--script`, the finding
stays."""
from migrating_shop import MOVED, STACK
from mocks import commit, put, run
from release_script import JOB, job, let_pass, running, scale, update

put(".gitignore", "release.sh\n")
put("stack.yml", STACK)
commit()
engine = running(STACK)
scale(engine, "shop_api", 0)
put("stack.yml", MOVED)
commit()
run(JOB).exits(0).lacks("scale-overwritten|write .?replicas: 0")
run(JOB.replace("--script release.sh", "")).exits(1).says("scale-overwritten")

let_pass(engine, hours=1)
update(engine, run("config -c stack.yml --only db shop").exits(0).stdout)
let_pass(engine, hours=60)
job(engine).deploys_in_order("migrate", "api").exits(0)
