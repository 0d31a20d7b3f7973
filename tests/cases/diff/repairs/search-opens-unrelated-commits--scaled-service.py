"""A search opens only the commits that touch a stack's inputs, once for all stacks, and only if its result is used."""
import re

from mocks import Engine, commit, expect, put, run

STACK = "services: {web: {image: 'example/web:1.4', deploy: {replicas: 2}}}\n"
engine = Engine()
for name in ("shop", "blog"):
    put(f"{name}.yml", STACK)
    engine.deploy(STACK.replace("replicas: 2", "replicas: 3"), name)
put("deploy.sh", "docker stack deploy -c shop.yml shop\ndocker stack deploy -c blog.yml blog\n")
for number in range(5):
    put("app.txt", f"{number}\n")
    commit()

for line, expected in [
    ("diff --live --images=false", 1),
    ("check --live --images=false", 1),
    ("check --live --images=false --select orphaned-service", 0),
    ("ports --live", 0),
]:
    opened = re.findall("opening commit", run(line, SWARM_PLAN_LOG="debug").exits(0).output)
    expect(len(opened) == expected, f"`{line}` opens {len(opened)} commits")
