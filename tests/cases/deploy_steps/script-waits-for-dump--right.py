"""A minor upgrade keeps its volume, so the script runs to its end while the writers run, and creates no lock."""
from migrating_shop import STACK
from mocks import commit, put
from release_script import job, running

put(".gitignore", "release.sh\n")
put("stack.yml", STACK)
commit()
engine = running(STACK)
put("stack.yml", STACK.replace("16.8", "16.9").replace("app:1.4", "app:1.5"))
commit()
done = job(engine).deploys_in_order("db", "migrate", "api").exits(0)
done.expect(not done.locks, "creates a lock")
