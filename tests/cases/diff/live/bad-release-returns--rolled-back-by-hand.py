"""Someone rolled a version back although it did not crash. A new tag for the same image must not bring it back."""
from mocks import Engine, Registry, commit, put, run
from releases import release

registry = Registry()
good, bad, same, fixed = (registry.push(f"till:{it}") for it in ("a1", "b2", "c3", "d4"))
registry.images[same] = registry.images[bad]
STACK = f"services:\n  till:\n    image: {good}\n"
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", STACK)
commit()
engine = Engine(registry)
engine.deploy(STACK)
release(engine, "shop_till", bad + "@" + registry.images[bad]["Descriptor"]["digest"], "rollback_completed")
service = engine.service("shop_till")
service["Spec"], service["PreviousSpec"] = service["PreviousSpec"], service["Spec"]

for image in (bad, same):
    put("stack.yml", STACK.replace(good, image))
    run("diff --live --new --fail-on warning shop").exits(1).says("was rolled back before")
put("stack.yml", STACK.replace(good, fixed))
run("diff --live --new --fail-on warning shop").exits(0).says("till will restart")
