"""Every manual change that a deploy overwrites is reported, even with a release, unless its tasks fail."""
from mocks import Engine, commit, put, run

STACK = "services:\n  till:\n    image: example/till:1.0\n    deploy: {resources: {limits: {memory: 256M}}}\n"
JOB = "diff --live shop --images=false --fail-on warning"
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", STACK)
commit()
engine = Engine()
engine.deploy(STACK, running=False)
template = engine.service("shop_till")["Spec"]["TaskTemplate"]
template["ContainerSpec"]["Env"] = ["CHECKOUT_MODE=fallback"]
template["Resources"]["Limits"]["MemoryBytes"] = 1 << 30
engine.add_task("shop_till", "running")
run("diff --live --images=false").says("by hand|manual")
run(JOB).exits(1).says("manual change to .*CHECKOUT_MODE.*memory. of")

put("stack.yml", STACK.replace("256M", "1G").replace(
    "  till:", "  # swarm-plan: ignore[manual-change-overwritten: environment.CHECKOUT_MODE] fixed\n  till:"))
run(JOB).exits(0)

put("stack.yml", STACK.replace("1.0", "1.1"))
commit()
template["ContainerSpec"]["Image"] = "example/till:1.0-hotfix"
engine.tasks.clear()
engine.add_task("shop_till", "running")
run(JOB).exits(1).says("manual-change-overwritten").says("image-overwritten")

engine.tasks.clear()
for _ in range(3):
    engine.add_task("shop_till", "failed", "shutdown")
run(JOB).exits(0).lacks("overwritten")
