"""A diff that was saved for the only stack still holds if a second one is found, unless that one changes too."""
from mocks import Engine, commit, put, run

STACK = "services: {web: {image: 'example/web:1.4'}}\n"
put("swarm-plan.toml", "images = false\n")
put("deploy.sh", "docker stack deploy -c shop.yml shop\n")
put("shop.yml", STACK.replace("1.4", "1.5"))
commit()
engine = Engine()
engine.deploy(STACK)
engine.deploy(STACK, "blog")
run("diff --live --format json --output ../saved.json").exits(0).says("web:1.5")

put("deploy.sh", "docker stack deploy -c shop.yml shop\ndocker stack deploy -c blog.yml blog\n")
put("blog.yml", STACK)
run("diff --live --check ../saved.json").exits(0)
put("blog.yml", STACK.replace("1.4", "1.5"))
run("diff --live --check ../saved.json").exits(1).says("other stacks")
put("blog.yml", STACK)
put("shop.yml", STACK.replace("1.4", "1.6"))
run("diff --live --check ../saved.json").exits(1).says("shop: the deploy no longer")
