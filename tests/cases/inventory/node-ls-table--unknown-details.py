"""The table shows no platform, and not which node has the label that keeps a database with its data."""
from mocks import Registry, put, run

put("nodes.yml", """ID HOSTNAME STATUS AVAILABILITY MANAGER STATUS ENGINE VERSION
x1 m1 Ready Drain Leader 28.2.2
x2 w1 Ready Active 28.2.2
x3 w2 Ready Active 28.2.2
""")
image = Registry().push("web:1.4", architectures=["arm64"])
put("stack.yml", f"services: {{web: {{image: '{image}'}}}}\n")
for command in ("check", "plan"):
    run(f"{command} --images").exits(0).verdict("✓").lacks("amd64")

put("stack.yml", """
services:
  db:
    image: redis:7.4
    volumes: ["data:/data"]
    deploy: {placement: {constraints: [node.labels.db == true]}}
volumes: {data: {}}
""")
for node in ("w1", "w2"):
    run(f"plan --down {node}").exits(0).says("stay down").lacks("empty volume")
