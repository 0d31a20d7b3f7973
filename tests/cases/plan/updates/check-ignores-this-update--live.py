"""All commands find the task that stays pending, also if most of the old tasks still run then."""
from mocks import Engine, put, run

STACK = "services: {crunch: {image: 'example/crunch:5.0', deploy: {replicas: 9, resources: {reservations: {memory: 2G}}}}}"
Engine().deploy(STACK)
put("stack.yml", STACK.replace("2G", "4G"))
for command in ("check", "plan", "diff"):
    run(f"{command} --live -c stack.yml -s shop --images=false").exits(1).says("memory|GiB")
