"""A script that was written before another release has locked the database sends nothing."""
from migrating_shop import MOVED, STACK
from mocks import commit, put, run
from release_script import JOB, job, release, running, scale

put(".gitignore", "*.sh\n")
put("stack.yml", STACK)
commit()
engine = running(STACK)
PATCHED = STACK.replace("app:1.4", "app:1.4.1")
put("stack.yml", PATCHED)
commit()
run(JOB.replace("release.sh", "late.sh")).exits(0)

put("stack.yml", MOVED)
commit()
scale(engine, "shop_api", 0)
job(engine).exits(3)

put("stack.yml", PATCHED)
late = release(script="late.sh", swarm=engine)
late.exits(1).says("the lock shop_db.awaits-restore has been created").expect(not late.deploys, "deploys")
