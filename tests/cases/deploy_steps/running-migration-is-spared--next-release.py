"""A job was cancelled, and its migration still runs. The next release would kill it halfway, so `diff --script` writes no
script, and says to wait or how to end it. `diff --live` warns."""
from pathlib import Path

from migrating_shop import STACK
from mocks import attempt, commit, put, run
from release_script import LIVE, running, tasks_of

put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", STACK)
commit()
engine = running(STACK)
engine.set_state(tasks_of(engine, "shop_migrate")[0], "running", "complete")
put("stack.yml", STACK.replace("app:1.4", "app:1.5"))
commit()
answer = attempt(f"{LIVE} --script release.sh shop").exits(1, 2).says("wait").says("service rm shop_migrate")
answer.expect(not Path("release.sh").exists(), "writes a script")
run(f"{LIVE} --new --fail-on warning shop").exits(1).says("migrat")
run(f"{LIVE} shop").exits(0)
