"""An unknown program that ends after 50 minutes may be a server, or a long backup."""
from mocks import Engine, run, timestamp

engine = Engine()
engine.deploy("services: {work: {image: 'example/app:1.2', deploy: {restart_policy: {condition: on-failure}}}}", running=False)
engine.add_task("shop_work", "complete", "shutdown")["CreatedAt"] = timestamp(3000)
run("watch shop --timeout 30s").exits(0).says("exited with 0 after").lacks("tasks run|all services are running(?! or have completed)|✓")
