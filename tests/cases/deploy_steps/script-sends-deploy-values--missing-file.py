"""A variable that an ignored file might set keeps its default, but nothing is deployed without that file."""
from pathlib import Path

from mocks import commit, put, run
from release_script import refuses, running

STACK = """
services:
  api:
    image: example/api:1.4
    environment: {LEVEL: "${LEVEL:-notice}", REGION: "${REGION:-nowhere}"}
"""

put(".gitignore", "private.env\n")
put("stack.yml", STACK)
running(STACK.replace("1.4", "1.3"))
for loader in ("set -a; . ./private.env", "export $(xargs < private.env)"):
    put("deploy.sh", f"{loader}\ndocker stack deploy -c stack.yml shop\n")
    put("private.env", "REGION=east\n")
    commit()
    run("config --only api shop").exits(0).says("LEVEL: notice").says("REGION: east")

    Path("private.env").unlink()
    refuses("private.env")
    run("config --only api shop").exits(1).says(r"deploy\.sh loads private\.env").lacks("example/api")
