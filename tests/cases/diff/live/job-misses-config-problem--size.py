"""A config that grows past 500 KB stops the job. One that was too large already does not stop its own repair."""
from pathlib import Path

from mocks import Engine, commit, put, run

STACK = """
services:
  web:
    image: example/web:1.4
    configs: [geo]
configs:
  geo: {name: geo_%d, file: %s}
"""
OLD_FILE = f"{Path.home()}/old.db"
# No commit has the running value, which is not the subject here.
JOB = "diff --live --new --fail-on warning --images=false --ignore manual-change-overwritten shop"
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", STACK % (2, "geo.db"))
put("geo.db", "x" * 600_000)
commit()
for running_size, code in ((1_000, 1), (700_000, 0)):
    put(OLD_FILE, "x" * running_size)
    Engine().deploy(STACK % (1, OLD_FILE))
    run(JOB).exits(code).says("config-too-large" if code else "web will restart")
