"""A value that the deploy assigns after a file, or gets from a program, is required. The shell cannot change a literal one."""
from pathlib import Path

from mocks import attempt, commit, expect, put, run
from release_script import LIVE, release, running

STACK = """
services:
  api:
    image: example/api:1.4
    environment: {LEVEL: "${LEVEL:-notice}", REGION: "${REGION:-nowhere}"}
"""

put("live.env", "REGION=north\n")
put("stack.yml", STACK)
running(STACK.replace("1.4", "1.3"))

put("deploy.sh", 'set -a\n. ./live.env\nREGION="$1"\ndocker stack deploy -c stack.yml shop\n')
commit()
run(f"{LIVE} --script release.sh shop").exits(0)
done = release()
done.says("REGION").expect(not done.calls, "deploys the value that the script replaces")
done = release(REGION="south")
done.exits(0).expect("REGION: south" in done.sent, f"sends {done.sent}")

put("deploy.sh", "doppler run -- docker stack deploy -c stack.yml shop\n")
commit()
run(f"{LIVE} --script release.sh shop").exits(0)
done = release(REGION="south")
done.says("LEVEL").expect(not done.calls, "deploys a default that the program might replace")

put("deploy.sh", "export REGION=north\ndocker stack deploy -c stack.yml shop\n")
commit()
attempt(f"{LIVE} --script release.sh shop", REGION="south").exits(2).says("different values for REGION")
expect(not Path("release.sh").exists(), "there is a script that sends another value than was reviewed")
run(f"{LIVE} --script release.sh shop", REGION="north").exits(0)

# Only the argument decides which of the ignored files count.
put(".gitignore", "*.private\nrelease.sh\n")
put("one.private", "REGION=east\n")
put("other.private", "REGION=west\n")
for loader in ('. ./one.private; if [ "$1" = other ]; then . ./other.private; fi',
               'case $1 in one) . ./one.private ;; *) . ./other.private ;; esac'):
    put("deploy.sh", f"set -a\n{loader}\ndocker stack deploy -c stack.yml shop\n")
    commit()
    run(f"{LIVE} --script release.sh shop").exits(0).says("Export LEVEL")
    done = release(LEVEL="info")
    done.expect("west" not in done.sent and "nowhere" not in done.sent, f"after `{loader}`, sends {done.sent}")
