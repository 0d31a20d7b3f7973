"""A plan has the warnings about the managers and the settings, at their own lines, unless a comment ignores them."""
from mocks import put, run

NODES = "nodes:\n  alder: {role: manager}\n  birch: {role: manager}\n"
put("deploy.sh", "docker stack deploy -c shop.yml shop\ndocker stack deploy -c blog.yml blog\n")
for name in ("shop", "blog"):
    put(f"{name}.yml", "services: {web: {image: 'example/web:1.4', deploy: {replicas: 3}}}\n")
put("nodes.yml", NODES)
run("plan").exits(0).verdict("!").says("even-manager-count").says(r"nodes.yml:\d").says("1 warning")
run("plan --add 2x2cpu4GiB,manager").exits(0).says("4 managers").lacks("nodes.yml:").says("1 warning")
put("nodes.yml", "# swarm-plan: ignore-file[even-manager-count] A third is ordered\n" + NODES)
run("plan").exits(0).verdict("✓")

put("swarm-plan.toml", "plan.min-available = {wbe = 1}\n")
run("plan").exits(0).verdict("!").says("`wbe`, but no stack").says("swarm-plan.toml:1")
put("swarm-plan.toml", "plan.min-available = {blog_web = 1}\n")
run("plan shop").exits(0).verdict("✓")
