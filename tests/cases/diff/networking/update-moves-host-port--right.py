"""Only one manager matches, so the port stays where it is and the release passes."""
from mocks import Engine, commit, put, run

STACK = """
services:
  edge:
    image: example/edge:1.0
    ports: [{target: 443, published: 443, mode: host}]
    deploy: {placement: {constraints: [node.role == manager]}}
"""
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", STACK)
commit()
engine = Engine()
engine.deploy(STACK)
put("stack.yml", STACK.replace(":1.0", ":1.1"))
done = run("diff --live --new --fail-on warning --images=false shop")
done.exits(0).lacks(r"port.{0,60}(move|another node|other node)|(move|no longer answer).{0,60}port")
