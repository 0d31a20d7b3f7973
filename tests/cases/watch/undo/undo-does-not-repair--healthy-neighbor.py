"""The task of `store` was pending before this deploy, which changes only `site`. Docker writes both services. A rollback
of the healthy `site` restarts it, and repairs nothing.
"""
import os
import threading
import time

from mocks import Engine, put, run, timestamp
from releases import release

STACK = """
services:
  site: {image: 'example/site:1.0'}
  store: {image: 'example/store:3', deploy: {placement: {constraints: [node.labels.disk == ssd]}}}
"""
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
engine = Engine()
engine.deploy(STACK)
engine.tasks.pop()
task = engine.add_task("shop_store", "pending", node=None, error="no suitable node (scheduling constraints not satisfied on 3 nodes)")
task["CreatedAt"] = task["UpdatedAt"] = task["Status"]["Timestamp"] = timestamp(900)
put("stack.yml", STACK.replace("1.0", "1.1"))
put("release.sh", "touch asked; until [ -e deployed ]; do sleep 0.1; done\n")


def deploy():
    while not os.path.exists("asked"):
        time.sleep(0.1)
    release(engine, "shop_store", "example/store:3")
    release(engine, "shop_site", "example/site:1.1", "completed")
    engine.set_state(engine.tasks[0], "shutdown", "shutdown")
    engine.add_task("shop_site", "running")
    put("deployed", "")


threading.Thread(target=deploy, daemon=True).start()
run("watch shop --timeout 30s -- sh release.sh").exits(0, 1).says("shop_store").lacks("shop_site #")
