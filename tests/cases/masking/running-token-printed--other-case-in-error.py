"""A private argument stays hidden if the error of a task repeats it in small letters."""
from mocks import Engine, run
from past import enter_shallow_clone, new_repository, release

TOKEN = "Rt5kQp93xVb7LmZ2"
STACK = "services:\n  agent:\n    image: example/agent:1.4\n    command: run %s\n"

new_repository()
release(STACK % "${API_TOKEN}")
engine = Engine()
engine.deploy(STACK % TOKEN, running=False)
for _ in range(4):
    engine.add_task("shop_agent", "failed", "shutdown", error=f"lookup {TOKEN.lower()}: no such host")
release(STACK % "-v")
enter_shallow_clone()
for command in ("plan", "diff shop --format json"):
    run(f"{command} --live --images=false").says("lookup").hides(TOKEN.lower())
