"""The script of release 1.5 waits for an approval, and meanwhile somebody deploys 1.6. The late script doesn't take the swarm
back. One that has finished doesn't run a second time either."""
from mocks import commit, put, run
from release_script import LIVE, release, running, update

STACK = "services:\n  api:\n    image: example/app:${TAG}\n"
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", STACK)
commit()
engine = running(STACK.replace("${TAG}", "1.4"))
run(f"{LIVE} --script release.sh shop", TAG="1.5").exits(0)
update(engine, STACK.replace("${TAG}", "1.6"))
release(TAG="1.5").changes_nothing().exits(1).says(r"\bswarm\b(?!-)|service|shop_api").says(r"\bdiff\b")

run(f"{LIVE} --script release.sh shop", TAG="1.7").exits(0)
release(swarm=engine, TAG="1.7").sends(image="example/app:1.7").exits(0)
release(swarm=engine, TAG="1.7").changes_nothing().exits(1)
