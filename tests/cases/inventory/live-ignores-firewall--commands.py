"""Docker does not know firewalls, so `--live` takes them from the inventory, with its names and ignore comments."""
from mocks import PASSWORD, Engine, put, run

Engine()
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", "services: {web: {image: 'example/web:1.4'}}\n")
CLOSED = f"  birch: {{firewall: [22], x-password: {PASSWORD}}}\n"

put("nodes.yml", "nodes:\n  alder: manager\n" + CLOSED)
for command in ("check", "ports", "plan"):
    run(f"{command} --live").says("firewall.* blocks").hides(PASSWORD)

put("nodes.yml", "nodes:\n  alder: manager\n  # swarm-plan: ignore[required-port-closed] a tunnel\n" + CLOSED)
run("check --live --images=false").exits(0)

put("nodes.yml", """
nodes:
  first: {hostname: alder, role: manager}
  birch: {firewall: {allow: [{from: first, ports: [all]}, {from: 192.0.2.3, ports: [all]}]}}
  gone: {firewall: [22]}
""")
run("check --live --images=false").exits(0)
