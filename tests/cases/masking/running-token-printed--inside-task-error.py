"""A private argument stays hidden if the error of a task has joined it with other text."""
from mocks import Engine, run
from past import new_repository, release

TOKEN = "Rt5kQp93xVb7LmZ2"
STACK = 'services:\n  agent:\n    image: example/agent:1.4\n    command: [enroll, "${WORD}"]\n'

for error in (f"cannot open /run/x-{TOKEN}.sock", f'exec: "hi\\n{TOKEN}": cannot open it'):
    new_repository()
    release(STACK)
    engine = Engine()
    engine.deploy(STACK.replace("${WORD}", TOKEN), running=False)
    for _ in range(4):
        engine.add_task("shop_agent", "failed", "shutdown", error=error)
    for command in ("diff --live --images=false", "diff --live --images=false shop"):
        run(command).says(r"cannot\s+open").hides(TOKEN)
    for command in ("plan", "plan --format json", "plan --format html", "diff --format json shop"):
        run(f"{command} --live --images=false").says("agent").hides(TOKEN)
