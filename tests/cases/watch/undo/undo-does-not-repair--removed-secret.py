"""Without the secret of the previous spec, a rollback leaves no task."""
from mocks import Engine, run
from releases import pause, release

engine = Engine()
engine.deploy("services: {api: {image: 'example/api:1', secrets: [key_v1]}}\nsecrets: {key_v1: {external: true}}")
engine.set_state(engine.tasks[0], "shutdown", "shutdown")
release(engine, "shop_api", "example/api:2")["ContainerSpec"]["Secrets"] = []
pause(engine, "shop_api")
run("watch shop").exits(1).says("service rollback")

engine.secrets.clear()
run("watch shop").exits(1).says("secret that was removed").lacks("service rollback")
