"""A rename counts even if the file has moved, but not if a variable gives the name or the new stack already runs."""
from mocks import Engine, commit, put, run

STACK = """
services:
  wiki:
    image: example/wiki:1.4
    volumes: ["pages:/data"]
    deploy: {placement: {constraints: [node.hostname == alder]}}
volumes: {pages: {}}
"""
JOB = "diff --live --new --fail-on warning --images=false"
engine = Engine()
engine.deploy(STACK)
put("store/stack.yml", STACK)
for name in ('"${STACK:-store}"', '"$NAME"', '"$1"'):
    put("deploy.sh", f"NAME=store\ndocker stack deploy -c store/stack.yml {name}\n")
    commit()
    run(f"{JOB} store").exits(0).says("created")

put("deploy.sh", "docker stack deploy -c store/stack.yml store\n")
commit()
run(f"{JOB} store").exits(1).says("shop_pages")
run(f"{JOB} -c store/stack.yml preview").exits(0).says("created")

put("store/stack.yml", STACK.replace("pages", "notes"))
run(f"{JOB} store").exits(0).says("created")
put("store/stack.yml", STACK)
engine.deploy(STACK, "store")
run(f"{JOB} store").exits(0).lacks("shop_pages")
