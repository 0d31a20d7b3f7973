"""A removed argument stays hidden as a whole in a shallow clone, even if it has a short number."""
from mocks import Engine, run
from past import enter_shallow_clone, new_repository, release

STACK = "services:\n  door:\n    image: example/door:1.4\n    command: [%s]\n"

for password in ("Rt5kQp93/4821/xVb7LmZ2", "kq7/4821&zt=on"):
    new_repository()
    release(STACK % "open, '${DOOR_PASSWORD}'")
    Engine().deploy(STACK % f"open, '{password}'")
    release(STACK % "open")
    enter_shallow_clone()
    run("diff --live --images=false shop").says("command").hides("4821")
