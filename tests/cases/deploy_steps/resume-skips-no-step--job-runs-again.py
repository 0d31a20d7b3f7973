"""The migration fails. The script gives no step number, and says to run the job again. After the repair, that job deploys what
is left."""
from migrating_shop import STACK
from mocks import commit, put
from release_script import job, running

put(".gitignore", "release.sh\n")
put("stack.yml", STACK)
commit()
engine = running(STACK)
NEW = STACK.replace("16.8", "16.9").replace("app:1.4", "app:1.5")
put("stack.yml", NEW)
commit()
failed = job(engine, failing="migrate").deploys_in_order("db", "migrate").leaves_out("api")
failed.lacks(r"release\.sh['\"]? \d").says(r"again|re-?run").expect(failed.code not in (0, 3), "hides the failure")

put("stack.yml", NEW.replace("app:1.5", "app:1.5.1"))
commit()
job(engine).deploys_in_order("migrate", "api").leaves_out("db").exits(0)
