"""Nothing calls for a refusal: the deploy exports a variable that the stack doesn't use, and it doesn't set LEVEL either. The
shell may also have another tag than the deploy's literal."""
from mocks import commit, put, run
from release_script import LIVE, release, running

STACK = 'services:\n  api:\n    image: example/api:${TAG}\n    environment: {LEVEL: "${LEVEL:-notice}"}\n'
put("deploy.sh", "export BUILDKIT_PROGRESS=plain\nexport TAG=1.4\ndocker stack deploy -c stack.yml shop\n")
put("stack.yml", STACK)
commit()
running(STACK.replace("${TAG}", "1.4"))
run(f"{LIVE} --script release.sh shop", TAG="1.5").exits(0)
release(TAG="1.5").sends(image="example/api:1.5", LEVEL="notice").exits(0)
