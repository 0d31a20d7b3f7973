"""The clients of a host port use the address of its node, so `watch` says if an update has moved it."""
from mocks import Engine, run, timestamp
from releases import dated, past_task, release

engine = Engine()
engine.deploy("services: {edge: {image: 'example/edge:1', ports: [{target: 443, published: 443, mode: host}]}}")
engine.set_state(engine.tasks[0], "shutdown", "shutdown")
dated(engine.tasks[0], 900, 55)
release(engine, "shop_edge", "example/edge:2", "completed")
engine.service("shop_edge")["UpdateStatus"] |= {"StartedAt": timestamp(60), "CompletedAt": timestamp(30)}
task = past_task(engine, "shop_edge", "running", 58, 50, node="birch")
run("watch shop").exits(0).says("Host port 443 of shop_edge moved from alder to birch")

task["NodeID"] = engine.node("alder")["ID"]
run("watch shop").exits(0).lacks("Host port")
