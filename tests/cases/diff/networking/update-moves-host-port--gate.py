"""A stop-first update put the only task on another manager (Engine 28.5.2), and the old address never answered again.
`diff` must not present that as a short downtime."""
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
for name in ("birch", "cedar"):
    engine.node(name)["Spec"]["Role"] = "manager"
    engine.node(name)["ManagerStatus"] = {"Reachability": "reachable", "Addr": engine.node(name)["Status"]["Addr"] + ":2377"}
engine.deploy(STACK)
put("stack.yml", STACK.replace(":1.0", ":1.1"))
done = run("diff --live --new --fail-on warning --images=false shop")
done.says(r"port.{0,60}(move|another node|other node)|(move|no longer answer).{0,60}port").verdict("!").exits(0)
