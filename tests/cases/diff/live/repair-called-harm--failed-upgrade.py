"""PostgreSQL 17 never started on the data of 16, so going back is safe. Once it has served, it is not."""
from mocks import Engine, put, run
from releases import past_task, pause, release

STACK = """
services:
  db:
    image: postgres:16.6
    volumes: ["rows:/var/lib/postgresql/data"]
    deploy: {placement: {constraints: [node.hostname == alder]}}
volumes: {rows: {}}
"""
put("stack.yml", STACK)
engine = Engine()
engine.deploy(STACK, running=False)
past_task(engine, "shop_db", "shutdown", 9000, 900)
release(engine, "shop_db", "postgres:17.2")
pause(engine, "shop_db")
run("watch shop").exits(1).says("--image postgres:16.6")
run("diff --live shop --images=false").lacks("image-major-jump")

past_task(engine, "shop_db", "shutdown", 900, 10)
run("watch shop").exits(1).says("16 to 17").lacks("To undo")
run("diff --live shop --images=false").exits(1).says("image-major-jump")
