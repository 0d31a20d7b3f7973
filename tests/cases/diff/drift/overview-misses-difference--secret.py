"""Swarm does not show the content of a secret, so the tick does not cover it."""
from pathlib import Path

from mocks import Engine, commit, put, run

put("key.txt", "one\n")
STACK = f"services: {{web: {{image: 'example/web:2.0', secrets: [key]}}}}\nsecrets: {{key: {{file: {Path.cwd()}/key.txt}}}}"
Engine().deploy(STACK)
put("stack.yml", STACK)
put("deploy.sh", "docker stack deploy --resolve-image never -c stack.yml shop\n")
commit()
run("diff --live").exits(0).says("shop_key .its content cannot be compared")
