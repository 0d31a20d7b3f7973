"""The quorum holds without one of three managers, but each live report names it."""
from mocks import Engine, commit, put, run

STACK = "services: {web: {image: 'example/web:1.2'}}"
put("stack.yml", STACK)
put("deploy.sh", "docker stack deploy --resolve-image never -c stack.yml shop\n")
commit()
engine = Engine()
engine.deploy(STACK)
for node, reachability in zip(engine.nodes[1:], ("reachable", "unreachable")):
    node["Spec"]["Role"], node["ManagerStatus"] = "manager", {"Reachability": reachability}
for command in ("watch shop", "diff --live", "diff --live -s shop", "plan --live", "check --live"):
    run(command).says("cedar.{0,20} is down")
