"""The loss of a node has its real cause and duration, and no advice rests on an assumed node."""
from mocks import put, run

NODES = "nodes: {alder: {role: %s, memory: 8GiB}, birch: {role: manager, memory: 8GiB}, cedar: {role: manager, memory: 8GiB}}\n"


def stack(keys):
    put("stack.yml", f"services: {{web: {{image: 'example/web:1.4', {keys}}}}}\nvolumes: {{data: {{}}}}\n")


stack("deploy: {replicas: 3}")
put("nodes.yml", NODES % "leader")
run("plan --down alder --assume pull=0s,start=0s").says("about 50s").lacks("If the leader")
run("plan --down birch --assume pull=0s,start=0s").says("about 20s").lacks("If the leader")
put("nodes.yml", NODES % "manager")
run("plan --down alder --assume pull=0s,start=0s").says("about 20s").says("If the leader fails")
run("plan --down alder,birch --show capacity").says("no more tasks can be deployed").lacks("no limit")

stack("ports: [{target: 80, published: 8443, mode: host}], deploy: {replicas: 3, resources: {reservations: {memory: 64M}}}")
for option in ("--down alder", "--maintenance"):
    run(f"plan {option}").says("no other node has port 8443 free").lacks("64 MiB")

stack("deploy: {restart_policy: {condition: none}}")
run("plan --down birch").says("would then stay down").verdict("!")

stack("volumes: ['data:/data']")
run("plan --maintenance").exits(1).says("docker service ps shop_web").lacks("stay on (alder|birch|cedar)")
stack("volumes: ['${ROOT}/data:/data']")
run("plan --down alder").says("unless the nodes share").lacks("empty volume")
