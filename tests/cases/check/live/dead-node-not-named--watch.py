"""A node dies while a new task starts there. Swarm replaces the task, but its update keeps waiting."""
from mocks import Engine, run
from releases import release

engine = Engine()
engine.deploy("services: {till: {image: 'example/till:1.0'}}", running=False)
release(engine, "shop_till", "example/till:1.1", "updating")
engine.add_task("shop_till", "starting", "shutdown", node="cedar")
engine.add_task("shop_till", "running", node="birch")
engine.node("cedar")["Status"]["State"] = "down"
run("watch shop --timeout 1s").exits(1).says("The node cedar is down")
