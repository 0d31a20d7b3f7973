"""`snapshot -o` and `diff -o` replace neither a user's file nor each other's output."""
from pathlib import Path

from mocks import Engine, attempt, commit, expect, put, run

STACK = """
services:
  web:
    image: example/web:1.4
"""
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", STACK)
put(".env", "REGION=north\n")
put("package.json", '{"name": "swarm-plan/snapshot/1"}\n')
commit()
Engine().deploy(STACK)
SNAPSHOT, DIFF = "snapshot -o", "diff --live --images=false shop -o"
run(f"{SNAPSHOT} swarm.json").exits(0)
run(f"{DIFF} changes.json").exits(0)

for command, other in ((SNAPSHOT, "changes.json"), (DIFF, "swarm.json")):
    for name in (".env", "package.json", "deploy.sh", other):
        before = Path(name).read_text()
        attempt(f"{command} {name}").exits(2).says(name)
        expect(Path(name).read_text() == before, f"{name} was replaced")
    Path("empty").write_text("")
    run(f"{command} empty").exits(0)
