"""`diff` and `diff --live` read the same swarm, so both must say that a migration has failed."""
from mocks import Engine, put, run

STACK = """
    services:
      migrate:
        image: example/api:1
        deploy: {mode: replicated-job, restart_policy: {condition: none}}
"""
put("stack.yml", STACK)
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
engine = Engine()
engine.deploy(STACK)
task = engine.add_task("shop_migrate", "failed", "complete", slot=0)
for command in ("diff", "diff --live"):
    run(f"{command} --images=false").says("migrate.*non-zero exit")
engine.set_state(task, "complete", "complete")
run("diff --images=false").exits(0).lacks("non-zero exit")
