"""A label whose key has a variable without a value is no manual change, if the running label fits it."""

from mocks import Engine, run
from past import JOB, new_repository, release

PLAIN = """
services:
  app:
    image: example/app:1.4
    deploy:
      labels:
        - team=a
"""
WITH_HOOK = PLAIN + "        - hook.${NAME}.path=/deploy\n"
RUNNING = WITH_HOOK.replace("${NAME}", "north")

new_repository()
release(WITH_HOOK)
Engine().deploy(RUNNING)
run(JOB).exits(0).lacks("manual change")
release(PLAIN)
run(JOB).exits(0).says("hook.north.path").lacks("manual change")

# Someone has changed the value, or added a label.
for running in (
    RUNNING.replace("/deploy", "/other"),
    RUNNING + "        - hook.south.path=/deploy\n",
    RUNNING + "        - owner=ops\n",
):
    Engine().deploy(running)
    run(JOB).exits(1).says("will overwrite a manual change")
