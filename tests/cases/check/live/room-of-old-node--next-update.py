"""The room for the next update is that on the node to which this deploy moves the task."""
from mocks import Engine, commit, put, run

STACK = """
services:
  app:
    image: example/app:1.0
    deploy:
      placement: {constraints: [node.hostname == %s]}
      resources: {reservations: {memory: %s}}
      update_config: {order: start-first}
"""
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", STACK % ("alder", "3G"))
commit()
Engine().deploy(STACK % ("alder", "3G"))
put("stack.yml", STACK % ("birch", "5G"))
run("check --live --images=false").says("update-start-first-blocked")
put("stack.yml", STACK % ("birch", "3G"))
run("check --live --images=false").exits(0).lacks("update-start-first-blocked")
