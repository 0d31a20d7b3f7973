"""There is no script if its steps could not do what the deploy does, or if it is unclear which stack they are for."""
from pathlib import Path

from mocks import attempt, commit, expect, put, run
from release_script import LIVE, running

STACK = "services:\n  api:\n    image: example/api:1.4\n"
running(STACK.replace("1.4", "1.3"))
for deploy, stack, reason in (
    ("sed s/__TAG__/$1/ stack.yml | docker stack deploy -c - shop", STACK.replace("1.4", "__TAG__"), "supplies its values"),
    ("docker stack config -c stack.yml | docker stack deploy -c - shop", STACK, "prepares its files"),
    ("ssh manager docker stack deploy -c stack.yml shop", STACK, "another machine"),
    ("docker stack rm shop; sleep 30; docker stack deploy -c stack.yml shop", STACK, "removes it first"),
    ("docker stack deploy -c stack.yml shop; docker stack deploy -c stack.yml blog", STACK, "one stack in one environment"),
):
    put("deploy.sh", deploy + "\n")
    put("stack.yml", stack)
    commit()
    attempt(f"{LIVE} --script release.sh").exits(2).says(reason)
    expect(not Path("release.sh").exists(), f"there is a script for `{deploy}`")
run(f"{LIVE} --script release.sh shop").exits(0).says("1 step")

running(STACK, context="staging")
running(STACK.replace("1.4", "1.3"))
put("deploy.sh", "docker --context staging stack deploy -c stack.yml shop\n")
attempt(f"{LIVE} --script release.sh shop").exits(2).says("another swarm.*--context staging")
run(f"{LIVE} --context staging --script release.sh shop").exits(0)

put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("ops/deploy.sh", 'cd "$(dirname "$0")"\ndocker stack deploy -c blog.yml blog\n')
put("ops/blog.yml", STACK + '    volumes: ["${PWD}/uploads:/uploads"]\n')
commit()
attempt(f"{LIVE} --script release.sh blog").exits(2).says("deploys it from ops")
