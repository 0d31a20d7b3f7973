"""A live swarm and a snapshot gain the manual keys of the inventory, and keep what only the Engine reports."""
from mocks import Engine, commit, put, run

STACK = "services: {web: {image: 'example/web:1.4', deploy: {placement: {constraints: [node.hostname == birch]}}}}\n"
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", STACK)
put("nodes.yml", "nodes: {alder: {role: manager}, birch: {zone: b, host: rack, mtu: 1300}, cedar: {host: rack}}\n")
commit()
engine = Engine()
engine.deploy(STACK)
engine.tasks[0]["NodeID"] = engine.node("birch")["ID"]
run("snapshot -o ../swarm.json").exits(0)

run("check --live --images=false -c stack.yml -s blog").says("mtu-too-large")
for failure in ("any-zone", "any-host"):
    put("swarm-plan.toml", f'images = false\nplan.survive = ["{failure}"]\n')
    for command in ("check --live", "plan --live", "diff --snapshot ../swarm.json -v"):
        run(command).says("survive-policy")

put("swarm-plan.toml", "images = false\n")
engine.node("alder")["Status"]["Addr"] = "0.0.0.0"
put("stack.yml", STACK.replace("node.hostname == birch", "node.ip == 192.0.2.1"))
run("check --live").exits(1).says("constraint-unsatisfiable")
