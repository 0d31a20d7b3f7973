"""A task finds a shared directory on every node, so the advice to restart it must not warn about its data."""
from mocks import Engine, commit, put, run

stack = """services:
  web:
    image: nginx:1.27
    volumes: [/mnt/nfs/web:/srv/uploads]
    deploy: {restart_policy: {condition: none}}
"""
engine = Engine()
engine.deploy(stack, running=False)
engine.add_task("shop_web", "failed", "shutdown")
put("stack.yml", stack)
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
commit()

nodes = "nodes: {alder: {role: manager}, birch: {}, cedar: {}}\n"
for command in ["diff --live", "diff --live -c stack.yml shop", "watch shop"]:
    put("nodes.yml", nodes + "shared-paths: [/mnt/other]\n")
    run(command).says("service update --force").says("without its data")
    put("nodes.yml", nodes + "shared-paths: [/mnt/nfs]\n")
    run(command).says("service update --force").lacks("without its data")
