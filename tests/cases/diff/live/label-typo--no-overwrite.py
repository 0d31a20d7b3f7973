"""If the nodes have other values for a label, the first advice is to correct the constraint, and not to overwrite one."""
from mocks import Engine, put, run

STACK = "services: {api: {image: 'example/api:1', deploy: {placement: {constraints: [node.labels.zone == b]}}}}"
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
engine = Engine()
for node, zone in zip(engine.nodes, "bac", strict=True):
    node["Spec"]["Labels"]["zone"] = zone
engine.deploy(STACK)

for command in ("diff", "plan", "check"):
    put("stack.yml", STACK.replace("== b", "== bb"))
    run(f"{command} --live --images=false shop").exits(1).says("zone == b`|did you mean `b`").lacks("label-add")
    put("stack.yml", STACK.replace("== b", "== north"))
    run(f"{command} --live --images=false shop").exits(1).says("correct the constraint.*label-add")
