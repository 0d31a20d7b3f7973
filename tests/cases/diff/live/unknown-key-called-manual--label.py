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

# One value of the variables has to explain all labels, whether or not the job has that value.
ROUTERS = PLAIN + """\
        - routers.${APP}-${ENV}.tls=true
        - routers.api-${APP}-${ENV}.tls=true
        - routers.${APP}-${ENV}.service=${APP}-${ENV}
"""
RUNNING = ROUTERS.replace("${APP}-${ENV}", "shop-prod")
new_repository()
release(ROUTERS)
release(ROUTERS.replace("tls=true", "tls=false"))
for variables in ({}, {"APP": "shop", "ENV": "prod"}):
    Engine().deploy(RUNNING)
    run(JOB, 60, **variables).exits(0).lacks("manual change")
    Engine().deploy(RUNNING.replace("service=shop-prod", "service=maintenance"))
    run(JOB, 60, **variables).exits(1).says("will overwrite a manual change")

# A key that is only a variable explains no label.
new_repository()
release(PLAIN + "        - ${FEATURE}=true\n")
release(PLAIN)
Engine().deploy(PLAIN + "        - maintenance=true\n")
run(JOB).exits(1).says("will overwrite a manual change")
