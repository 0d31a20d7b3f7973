"""Just after the removal of another stack, a node rejects tasks until it has left the old network."""
from mocks import Engine, run

ERROR = "invalid pool request: Pool overlaps with other one on this address space"
engine = Engine()
engine.deploy("services: {web: {image: 'example/web:1'}}", running=False)
for _ in range(4):
    engine.add_task("shop_web", "rejected", "shutdown", error=ERROR)
task = engine.add_task("shop_web", "ready", "ready")
engine.after(2, lambda: engine.set_state(task, "running"))
run("watch shop --timeout 60s").exits(0).says("all services are running")
