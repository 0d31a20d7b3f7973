"""A service whose directory is shared can move, so keeping it off a node is a remedy for an unlucky order."""
from mocks import put, run

put("stack.yml", """services:
  big:
    image: nginx:1.27
    deploy:
      placement: {constraints: [node.hostname == a]}
      resources: {reservations: {cpus: "4"}}
  web:
    image: nginx:1.27
    volumes: [/mnt/nfs/web:/srv/uploads]
    deploy:
      replicas: 2
      resources: {reservations: {cpus: "1"}}
""")
nodes = "nodes: {a: {role: manager, cpus: 4, memory: 8GiB}, b: {cpus: 4, memory: 8GiB}}\n"
put("nodes.yml", nodes + "shared-paths: [/mnt/other]\n")
run("plan -c stack.yml shop").says("deploy shop_big first").lacks("node.hostname != a")

put("nodes.yml", nodes + "shared-paths: [/mnt/nfs]\n")
remedy = "add the constraint `node.hostname != a` to shop_web"
run("plan -c stack.yml shop").says(f"{remedy} = help")
plan = run("plan -c stack.yml shop --format json")
plan.expect(remedy in plan.report["order"]["remedies"], "lacks the remedy, or adds a caveat")
