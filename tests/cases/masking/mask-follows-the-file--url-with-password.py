"""The end of a URL is edited. Both sides show it, and name only the variable of that line, although another contains the password."""
from mocks import Engine, run
from past import HOUR, JOB, new_repository, release

STACK = """
services:
  site:
    image: example/site:2.4
    environment:
      BASKETS: redis://:${STORE_PASSWORD}@store:6379/0
  mailer:
    image: example/mailer:1.7
    environment: ["JOBS_URL=${JOBS_URL}"]
  store:
    image: redis:8.2.1
    command: [redis-server, --requirepass, "${STORE_PASSWORD}"]
"""
OLD, NEW = "Hq4vNs8Lt2Wd6Zr1", "Bm7xKc3Pj9Fy5Ug0"


def values(password: str) -> dict[str, str]:
    return {"STORE_PASSWORD": password, "JOBS_URL": f"redis://:{password}@store:6379/4"}


new_repository()
release(STACK, ago=80 * HOUR)
release(STACK.replace("6379/0", "6379/4"))
Engine().deploy(STACK.replace("${JOBS_URL}", values(OLD)["JOBS_URL"]).replace("${STORE_PASSWORD}", OLD))
run("snapshot -o ../swarm.json")

for command in (JOB, "diff --snapshot ../swarm.json shop"):
    run(command, **values(OLD)).exits(0).says("6379/0|…/0").says("/4").hides(OLD).lacks(r"JOBS_URL\}")
    run(f"{command} --format json", **values(OLD)).says(r"redis://:\*\*\*@store:6379/0").hides(OLD)

# After a rotation, the old side has a password that no variable names.
rotated = run(JOB, **values(NEW)).exits(0).hides(OLD, NEW)
rotated.says(r"\*\*\*@store:6379/0").says(r"\$\{STORE_PASSWORD\}@store:6379/4")
