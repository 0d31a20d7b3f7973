"""The spec of `api` is that of the file, but none of its tasks runs. A script without steps doesn't claim that the version
runs."""
from mocks import Engine, commit, put, run
from release_script import LIVE, release

STACK = "services:\n  api:\n    image: example/app:1.4\n"
put(".gitignore", "release.sh\n")
put("stack.yml", STACK)
commit()
engine = Engine()
engine.deploy(STACK, running=False)
engine.add_task("shop_api", "preparing")
run(f"{LIVE} --resolve-image changed --script release.sh -c stack.yml shop").exits(0)
release().changes_nothing().exits(0).lacks("already runs|runs this version").says("nothing to deploy")
