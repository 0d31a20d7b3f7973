"""The deploy gets its variables from a command, so any of them might come from there. `diff --script` refuses until all have a
value. As the deploy line of that script, it takes the default of a variable that the command doesn't set."""
import os
from pathlib import Path

from mocks import commit, put, run
from release_script import LIVE, refuses, running, shell

STACK = """
services:
  api:
    image: example/api:1.4
    environment: {REGION: "${REGION:-nowhere}", LEVEL: "${LEVEL:-notice}"}
"""
LOAD = "export $(print-settings shop)\n"
TOOL = Path.home() / "bin/print-settings"
put(str(TOOL), "#!/bin/sh\necho REGION=north\n")
TOOL.chmod(0o755)
os.environ["PATH"] += f":{TOOL.parent}"
put(".gitignore", "release.sh\n")
put("deploy.sh", LOAD + "docker stack deploy -c stack.yml shop\n")
put("stack.yml", STACK.replace("1.4", "1.5"))
commit()
running(STACK.replace("${REGION:-nowhere}", "north"))
refuses("LEVEL", "deploy.sh", REGION="north")
run(f"{LIVE} --script release.sh shop", REGION="north", LEVEL="notice").exits(0)

put("deploy.sh", LOAD + "swarm-plan diff --live --images=false --script release.sh -c stack.yml shop && sh release.sh\n")
commit()
shell("sh deploy.sh").sends(REGION="north", LEVEL="notice").exits(0)
