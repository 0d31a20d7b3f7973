"""While a step deploys a migration, Swarm pauses an earlier update of another service. Only the end of the migration counts."""
import os
import threading

from mocks import Engine, run, timestamp

engine = Engine()
engine.deploy("""
services:
  schema: {image: 'example/app:2', command: python manage.py migrate, deploy: {restart_policy: {condition: none}}}
  web: {image: 'example/web:1'}
""")
web = engine.service("shop_web")
web["UpdateStatus"] = {"State": "updating", "StartedAt": timestamp(60)}


def deploy() -> None:
    with open("step", "w", encoding="utf-8"):
        web["UpdateStatus"]["State"] = "paused"
        for service in engine.services:
            service["Version"] = {"Index": 900}


os.mkfifo("step")
threading.Thread(target=deploy, daemon=True).start()
engine.after(7, lambda: engine.set_state(engine.tasks[0], "complete", "shutdown"))
run("watch shop --timeout 60s -- cat step").exits(0).says("all changed services are running or have completed").lacks("shop_web")
