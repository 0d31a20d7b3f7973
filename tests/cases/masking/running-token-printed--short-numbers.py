"""A password stays hidden if it consists of short numbers or options, which are public anywhere else."""
from mocks import Engine, run
from past import new_repository, release

STACK = "services:\n  door:\n    image: example/door:1.4\n    command: %s\n"
VARIABLE = "\n    environment: {DOOR_PASSWORD: '%s'}"

for committed, running, secrets in [
    ("open", "open 4711/0815/2231" + VARIABLE % "4711/0815/2231", ["4711", "0815", "2231"]),
    ("open ${WORD}" + VARIABLE % "${WORD}", "open 47110" + VARIABLE % "47110", ["47110"]),
    ("open ${PASSPHRASE}", "open 4711 --walnutharbor", ["4711", "walnutharbor"]),
]:
    new_repository()
    release(STACK % committed)
    Engine().deploy(STACK % running)
    release(STACK % "open --wide")
    for form in ("human", "json"):
        run(f"diff --live --images=false shop -v --format {form}").says("--wide").hides(*secrets)
