"""The deploy exports REGION, and the shell of `diff --script` doesn't have it, or has another value. It refuses, and names the
variable and the deploy line. With the same value, it writes the script."""
from mocks import commit, put, run
from release_script import LIVE, refuses, release, running

STACK = 'services:\n  api:\n    image: example/api:1.4\n    environment: {REGION: "${REGION:-nowhere}"}\n'
put("deploy.sh", "export REGION=north\ndocker stack deploy -c stack.yml shop\n")
put("stack.yml", STACK.replace("1.4", "1.5"))
commit()
running(STACK.replace("${REGION:-nowhere}", "north"))
refuses("REGION", "deploy.sh")
refuses("REGION", "deploy.sh", REGION="south")
run(f"{LIVE} --script release.sh shop", REGION="north").exits(0)
release(REGION="north").sends(REGION="north").exits(0)
