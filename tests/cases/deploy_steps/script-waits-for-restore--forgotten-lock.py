"""If the writers have run in spite of the lock, a revert would lose their data, and is reported as any other move."""
from migrating_shop import MOVED, STACK
from mocks import commit, put, run
from release_script import JOB, job, running, scale, update

put(".gitignore", "release.sh\n")
put("stack.yml", STACK)
commit()
engine = running(STACK)
scale(engine, "shop_api", 0)
put("stack.yml", MOVED)
commit()
job(engine).exits(3).says("To give up")

update(engine, MOVED)
put("stack.yml", STACK)
commit()
run(JOB).exits(1).says("data-left-behind")
