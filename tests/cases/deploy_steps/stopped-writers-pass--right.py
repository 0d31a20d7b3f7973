"""Without a restore, a release that starts a service which somebody has stopped by hand still stops the deploy job."""
from migrating_shop import STACK
from mocks import commit, put, run
from release_script import JOB, running, scale

put(".gitignore", "release.sh\n")
put("stack.yml", STACK)
commit()
engine = running(STACK)
scale(engine, "shop_api", 0)
put("stack.yml", STACK.replace("16.8", "16.9").replace("app:1.4", "app:1.5"))
commit()
run(JOB).exits(1).says("shop_api").says("scale-overwritten")
