"""The error of a task repeats an argument that no file has. `watch` keeps Docker's words, and what the file has."""
from mocks import Engine, run
from past import new_repository, release

STACK = 'services:\n  agent:\n    image: example/agent:1.4\n    command: [enroll, "${WORD}", found]\n'

new_repository()
release(STACK)
engine = Engine()
engine.deploy(STACK.replace("${WORD}", "southwest executable"), running=False)
for _ in range(4):
    engine.add_task("shop_agent", "failed", "shutdown", error='exec: "enroll southwest": executable file not found')
for command in ("watch shop --timeout 2s", "diff --live --images=false", "diff --live --images=false shop"):
    run(command).says(r"enroll\s+\*\*\*").says(r"executable\s+file").hides("southwest")
