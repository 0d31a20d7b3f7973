"""If nothing at all would change, the script does nothing. Digests rule out that a tag has moved. A release that needs no order
is one step."""
from mocks import commit, put, run
from release_script import LIVE, release, running

OLD, NEW = "1.4@sha256:" + "4a" * 32, "1.5@sha256:" + "5b" * 32
STACK = f"services:\n  web:\n    image: example/web:{OLD}\n  reports:\n    image: example/reports:{OLD}\n"
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", STACK)
commit()
running(STACK)
run(f"{LIVE} --script release.sh shop").exits(0)
done = release()
done.exits(0).expect(not done.deploys, "deploys although nothing has changed")

put("stack.yml", STACK.replace(OLD, NEW))
run(f"{LIVE} --script release.sh shop").exits(0)
done = release()
done.exits(0).expect(len(done.deploys) == 1, f"has {len(done.deploys)} steps, not 1")
done.expect("web:1.5" in done.sent and "reports:1.5" in done.sent, "does not send the new images")
