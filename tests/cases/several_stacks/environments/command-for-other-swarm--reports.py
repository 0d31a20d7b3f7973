"""Each report keeps `-H` in the commands that it suggests."""
import re

from mocks import Engine, commit, put, run

STACK = "services: {web: {image: 'example/web:1.0', ports: ['80:80']}}"
chosen = Engine()
chosen.deploy(STACK, running=False)
chosen.add_secret("old")
put("stack.yml", STACK.replace("1.0", "1.1"))
put("deploy.sh", "docker stack deploy --resolve-image never -c stack.yml shop\n")
commit()
Engine()
host = re.escape(chosen.host)
run(f"unused -H {chosen.host}").says(f"docker -H {host} secret rm old").says("docker volume ls")
chosen.add_task("shop_web", "rejected", "shutdown", error="No such image: example/web:1.0")
run(f"watch shop --timeout 20s -H {chosen.host}").exits(1).says(f"Next: docker -H {host} service ps")
run(f"diff --live -H {chosen.host}").says("No such image").lacks("`docker service")
run(f"ports --live -H {chosen.host}").says(f"swarm-plan ports --live --host {host} --as nftables")
put("inventory.yml", "nodes: {alder: {role: manager}, birch: {availability: drain}, cedar: {}}")
run(f"nodes check --live inventory.yml -H {chosen.host}").says(f"swarm-plan nodes export --host {host}")
put("stack.yml", "services: {web: {image: 'example/web:1.0', prots: []}}")
run(f"plan --live -H {chosen.host}").exits(1).says(f"swarm-plan check --live --host {host}")
