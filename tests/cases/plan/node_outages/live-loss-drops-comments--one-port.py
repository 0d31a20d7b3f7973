"""A comment in the files also applies to the running stack, but only to the port at which it stands."""
from mocks import Engine, commit, put, run

STACK = """
services:
  web:
    image: example/web:1.4
    ports:
      - 8080:80  # swarm-plan: ignore[required-port-closed] Not used there
      - 8443:443
    deploy: {replicas: 3}
"""
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", STACK)
put("nodes.yml", "nodes: {alder: {role: manager}, birch: {firewall: [2377, 7946, 4789]}, cedar: {}}\n")
commit()
Engine().deploy(STACK)
run("plan --live --drain cedar").says("port 8443/tcp is published").lacks("8080/tcp")
