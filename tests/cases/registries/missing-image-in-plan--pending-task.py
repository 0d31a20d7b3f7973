"""No task can start without its image, even if another task of the service finds no node."""
from mocks import Registry, put, run

registry = Registry()
registry.push("web:1")
put("nodes.yml", "nodes: {a: {role: manager, cpus: 2, memory: 8GiB}}\n")

for tag, row, rejected in [("1", "2/3", None), ("2", "0/3", "No such image")]:
    put("stack.yml", f"""services:
  web:
    image: {registry.host}/web:{tag}
    deploy: {{replicas: 3, resources: {{reservations: {{cpus: "1"}}}}}}
""")
    plan = run("plan --images -c stack.yml shop").exits(1).says(f"web {row}")
    plan.says("no task of shop_web can start" if rejected else "1 of 3 tasks cannot run")

    plan = run("plan --images -c stack.yml shop --format json")
    plan.expect(plan.report["services"][0]["rejected"] == rejected, f"`rejected` is not {rejected}")
    messages = [it["message"] for it in plan.report["placement"] if it["node"] is None]
    plan.expect(messages == ["no suitable node (insufficient resources on 1 node)"], "changes Swarm's message")
