"""Docker does not know which directories all nodes mount, so `nodes.yml` says it for a running swarm too."""
from mocks import Engine, put, run

stack = """services:
  db:
    image: postgres:17.2
    environment: {POSTGRES_HOST_AUTH_METHOD: trust}
    volumes: [/mnt/nas/db:/var/lib/postgresql/data]
    deploy: {placement: {constraints: [CONSTRAINT]}}
"""
engine = Engine()
engine.deploy(stack.replace("CONSTRAINT", "node.hostname == birch"))
put("moved.yml", stack.replace("CONSTRAINT", "node.hostname == cedar"))
put("stack.yml", stack.replace("CONSTRAINT", "node.role == worker"))
run("snapshot -o swarm.json").exits(0)
commands = {
    "check --live --show all -c stack.yml -s shop": "must have `/mnt/nas/db`",
    "plan --live --show failures -c stack.yml shop": "/mnt/nas/db",
    "diff --live -c moved.yml shop": "without its data",
    "diff --snapshot swarm.json -c moved.yml shop": "without its data",
}
nodes = "nodes: {alder: {role: manager}, birch: {}, cedar: {}}\n"
for command, finding in commands.items():
    put("nodes.yml", nodes)
    run(command).says(finding)
    put("nodes.yml", nodes + "shared-paths: [/mnt/nas]\n")
    run(command).exits(0).lacks(finding)
