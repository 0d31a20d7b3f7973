"""What the user gives to swarm-plan itself needs no export: `--env-file`, and `env-files` and `variables` in the settings."""
from mocks import commit, put, run
from release_script import LIVE, release, running

STACK = """
services:
  api:
    image: example/api:1.4
    environment: {REGION: "${REGION:-nowhere}", LEVEL: "${LEVEL:-notice}"}
"""
put("live.env", "REGION=north\n")
put(".gitignore", "release.sh\n")
put("stack.yml", STACK.replace("1.4", "1.5"))
commit()
running(STACK.replace("${REGION:-nowhere}", "north"))
run(f"{LIVE} --script release.sh --env-file live.env -c stack.yml shop").exits(0)
release().sends(REGION="north", LEVEL="notice").exits(0)

put("swarm-plan.toml", """
    [[stacks]]
    name = "shop"
    files = ["stack.yml"]
    env-files = ["live.env"]
    variables = { LEVEL = "warn" }
""")
commit()
run(f"{LIVE} --script release.sh shop").exits(0)
release().sends(REGION="north", LEVEL="warn").exits(0)
