"""An old log says `sh release.sh 3`. There are no step numbers, so a script that gets an argument says so, and does nothing."""
from migrating_shop import STACK
from mocks import commit, put, run
from release_script import JOB, release, running

put(".gitignore", "release.sh\n")
put("stack.yml", STACK)
commit()
running(STACK)
put("stack.yml", STACK.replace("16.8", "16.9").replace("app:1.4", "app:1.5"))
run(JOB).exits(0)
for argument in ("3", "1", "migrate"):
    release(argument).changes_nothing().exits(2).says(r"argument|number")
