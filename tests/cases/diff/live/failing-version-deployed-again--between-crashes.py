"""A task that runs counts only once it has outlived those that crashed before it."""
from mocks import Engine, put, run
from releases import dated

STACK = "services: {api: {image: 'example/api:1'}}"
put("stack.yml", STACK)
for age, sign in ((10, "keep crashing.*! 1 warning"), (600, "✓ no changes")):
    engine = Engine()
    engine.deploy(STACK, running=False)
    dated(engine.add_task("shop_api", "failed", "shutdown"), age + 110, age + 55)
    dated(engine.add_task("shop_api", "failed", "shutdown"), age + 55, age)
    dated(engine.add_task("shop_api", "running"), age, age - 5)
    run("diff --live shop --images=false").exits(0).says(sign)

# Nor do crashes of long ago make `watch` wait for as long as those tasks lived.
run("watch shop --timeout 40s").exits(0)
