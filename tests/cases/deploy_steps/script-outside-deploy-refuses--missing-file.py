"""The deploy needs an env file that only the server has. A tag in the shell doesn't show that somebody has loaded it, so `diff
--script` refuses. Another variable of the stack does, and so does a given file."""
from mocks import commit, put, run
from release_script import LIVE, refuses, release, running

STACK = """
services:
  api:
    image: example/api:${TAG:-latest}
    environment: {REGION: "${REGION:-nowhere}", LEVEL: "${LEVEL:-notice}"}
"""
put(".gitignore", "*.env\nrelease.sh\n")
put("deploy.sh", "set -a\n. ./server.env\nset +a\ndocker stack deploy -c stack.yml shop\n")
put("stack.yml", STACK)
commit()
running(STACK.replace("${TAG:-latest}", "1.4").replace("${REGION:-nowhere}", "north"))
refuses("REGION", "deploy.sh", TAG="1.5")
run(f"{LIVE} --script release.sh shop", TAG="1.5", REGION="north").exits(0)
release(TAG="1.5", REGION="north").sends(REGION="north", LEVEL="notice").exits(0)
put("copy.env", "REGION=north\n")
run(f"{LIVE} --script release.sh --env-file copy.env -c stack.yml shop", TAG="1.5").exits(0)
release(TAG="1.5").sends(REGION="north", LEVEL="notice").exits(0)
