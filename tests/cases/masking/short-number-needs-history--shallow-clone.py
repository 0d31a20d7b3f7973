"""A shallow clone cannot tell whether a secret variable has supplied a short number in a running command. Ports stay readable."""
from mocks import Engine, run
from past import enter_shallow_clone, new_repository, release

STACK = 'services: {web: {image: "example/web:1.4", ports: ["8471:8472"], command: [serve%s]}}\n'
LIVE = "diff --live --images=false shop -v"
Engine().deploy(STACK % ', "4711", "8472", --port, "9130", --join=52713')
new_repository()
release(STACK % ', "4711", "8472", --port, "9130", --join=52713')
release(STACK % "")
run(LIVE).says("4711").says("52713")

enter_shallow_clone()
for form in ("human", "json"):
    run(f"{LIVE} --format {form}").says("8472").says("9130").hides("4711", "52713")
