"""An undo says what it restores, and whether it may be repeated."""
from mocks import Engine, run
from releases import pause, release

engine = Engine()
engine.deploy("services: {api: {image: 'example/api:1', environment: {MODE: plain}}}")
release(engine, "shop_api", "example/api:1")["ContainerSpec"]["Env"] = ["MODE=fancy"]
pause(engine, "shop_api")
run("watch shop").exits(1).says("rollback --detach shop_api # restores the previous environment MODE; run it only once")

release(engine, "shop_api", "example/api:2")["ContainerSpec"]["Env"] = ["MODE=plain"]
pause(engine, "shop_api")
run("watch shop").exits(1).says("--image example/api:1 .*# restores image example/api:1 Then revert the stack file")
