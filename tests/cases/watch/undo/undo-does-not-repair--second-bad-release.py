"""The previous spec has failed too. The version before it still needs its secret."""
from mocks import Engine, run
from releases import pause, release

engine = Engine()
engine.deploy("services: {api: {image: 'example/api:1', secrets: [key_v1]}}\nsecrets: {key_v1: {external: true}}")
engine.add_secret("spare")
engine.set_state(engine.tasks[0], "shutdown", "shutdown")

release(engine, "shop_api", "example/api:2")["ContainerSpec"]["Secrets"] = []
pause(engine, "shop_api", times=2)
engine.add_task("shop_api", "shutdown", "shutdown")
release(engine, "shop_api", "example/api:3")
pause(engine, "shop_api")

run("watch shop").exits(1).says("has failed too.*example/api:1").lacks("service (rollback|update)")
run("unused").exits(0).says("secret rm spare").lacks("key_v1")
