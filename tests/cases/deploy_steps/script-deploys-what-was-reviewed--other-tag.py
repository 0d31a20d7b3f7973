"""The job for 1.6 has a mistyped option, so the script for 1.5 is still there. In the shell of that job, it deploys neither
tag."""
from pathlib import Path

from mocks import attempt, commit, put, run
from release_script import LIVE, release, running

STACK = "services:\n  api:\n    image: example/app:${TAG}\n"
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", STACK)
commit()
running(STACK.replace("${TAG}", "1.4"))
run(f"{LIVE} --script release.sh shop", TAG="1.5").exits(0)
attempt(f"{LIVE} --fail-on warn --script release.sh shop", TAG="1.6").exits(2)
done = release(TAG="1.6").changes_nothing()
if Path("release.sh").exists():
    done.exits(1).says(r"\bdiff\b")
