"""With `--new`, a service that is already down fails `diff` only if the deploy changes it or harms it further."""
from mocks import Engine, put, run
from releases import past_task, release

STACK = """
services:
  mailer: {image: 'example/mailer:1', deploy: {replicas: 1, placement: {constraints: [CONSTRAINT]}}}
  site: {image: 'example/site:1'}
"""
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
for constraint in ("node.role == manager", "node.labels.mail == true"):
    stack = STACK.replace("CONSTRAINT", constraint)
    engine = Engine()
    engine.deploy(stack, running=False)
    engine.add_task("shop_site", "running")
    if "labels" in constraint:
        # An earlier deploy has made Swarm forget the task, so that this one does no further harm.
        past_task(engine, "shop_mailer", "pending", 900, 900, node=None, error="no suitable node")
        release(engine, "shop_mailer", "example/mailer:1")
    else:
        engine.add_task("shop_mailer", "failed", "shutdown")
        engine.add_task("shop_mailer", "ready", "ready")
    put("swarm.json", run("snapshot").exits(0).stdout)

    put("stack.yml", stack.replace("site:1", "site:2"))
    for old in ("--live shop", "--live", "--snapshot swarm.json shop"):
        run(f"diff {old} --images=false --fail-on warning").exits(1)
        run(f"diff {old} --images=false --fail-on warning --new").exits(0).says("mailer")

    put("stack.yml", stack.replace("replicas: 1", "replicas: 2"))
    run("diff --live shop --images=false --fail-on warning --new").exits(1)
    put("stack.yml", stack.replace("site:1'", "site:1', deploy: {mode: global}"))
    run("diff --live shop --images=false --new").exits(1)
