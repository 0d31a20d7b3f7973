"""Two scripts deploy the stack, and only one exports LEVEL. The shell might be that of the other, so the steps send the
default. Once the first has `diff --script`, only it counts, and the same shell is refused."""
from mocks import commit, put, run
from release_script import LIVE, refuses, release, running

STACK = 'services:\n  api:\n    image: example/api:1.4\n    environment: {LEVEL: "${LEVEL:-notice}"}\n'
put("verbose.sh", "export LEVEL=debug\ndocker stack deploy -c stack.yml shop\n")
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put(".gitignore", "release.sh\n")
put("stack.yml", STACK.replace("1.4", "1.5"))
commit()
running(STACK)
run(f"{LIVE} --script release.sh -c stack.yml shop").exits(0)
release().sends(LEVEL="notice").exits(0)

put("verbose.sh", "export LEVEL=debug\nswarm-plan diff --live --images=false --script release.sh -c stack.yml shop && sh release.sh\n")
commit()
refuses("LEVEL", "verbose.sh", options="-c stack.yml shop")
