"""Once its options are parsed, a `diff --script` that fails leaves no earlier script behind, however early it fails."""
from pathlib import Path

from mocks import attempt, commit, put, run
from release_script import LIVE, running

STACK = "services:\n  api:\n    image: example/app:1.4\n"
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", STACK)
commit()
running(STACK)
put("stack.yml", STACK.replace("1.4", "1.5"))
put("broken.toml", "fail-on = [\n")
for options in ("-c missing.yml shop", "--env-file missing.env -c stack.yml shop", "--settings broken.toml shop", "shpo",
                "--context missing shop", "--select no-such-rule shop"):
    run(f"{LIVE} --script release.sh shop").exits(0)
    attempt(f"{LIVE} --script release.sh {options}").exits(1, 2).expect(not Path("release.sh").exists(), "leaves the earlier script")
