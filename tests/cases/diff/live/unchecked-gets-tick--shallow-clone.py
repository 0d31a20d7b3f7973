"""A shallow clone cannot see a change by hand, and says how to get the history. It stays silent if nothing changes."""
from mocks import Engine, run
from past import JOB, enter_shallow_clone, new_repository, release

STACK = "services:\n  web:\n    image: example/web:%s\n"

new_repository()
release(STACK % "1.4")
Engine().deploy(STACK % "1.4" + "    deploy: {resources: {limits: {memory: 2G}}}\n")
release(STACK % "1.5")
run(JOB).exits(1).says("manual change").lacks("shallow")
enter_shallow_clone()
run(JOB).exits(0).says("Not checked.*git fetch --unshallow")
Engine().deploy(STACK % "1.5")
run(JOB).exits(0).says("no changes").lacks("shallow")
