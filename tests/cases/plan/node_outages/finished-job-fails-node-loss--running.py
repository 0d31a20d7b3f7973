"""A job that really runs is not moved when its node fails."""
from mocks import Engine, commit, put, run

STACK = "services: {import: {image: 'example/import:1.0', deploy: {mode: replicated-job}}}\n"
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", STACK)
commit()
engine = Engine()
engine.deploy(STACK, running=False)
engine.add_task("shop_import", "running", "complete", slot=0)["NodeID"] = engine.node("birch")["ID"]
run("plan --live --down birch").exits(1).says("does not move the tasks of a job")
run("plan --live --down cedar").exits(0)
