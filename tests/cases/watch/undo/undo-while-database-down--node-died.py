"""The node of the database died during a good release. The old version needs the database too."""
import copy

from mocks import Engine, put, run, timestamp
from releases import past_task


def release(name, image, state):
    """Gives a service a new image, and leaves its tasks as they are."""
    service = engine.service(name)
    service["PreviousSpec"], service["Spec"] = service["Spec"], copy.deepcopy(service["Spec"])
    service["Spec"]["TaskTemplate"]["ContainerSpec"]["Image"] = service["Spec"]["Labels"]["com.docker.stack.image"] = image
    service |= {"UpdatedAt": timestamp(4), "UpdateStatus": {"State": state, "StartedAt": timestamp(4), "Message": state}}


STACK = """
services:
  till:
    image: example/till:1.0
    environment: {DB_HOST: db}
    deploy: {replicas: 2}
  db:
    image: postgres:16.4
    environment: {POSTGRES_PASSWORD_FILE: /run/secrets/db}
    secrets: [db]
    volumes: ["data:/var/lib/postgresql/data"]
    deploy:
      placement: {constraints: [node.hostname == cedar]}
volumes:
  data:
secrets:
  db: {external: true}
"""
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", STACK)
engine = Engine()
engine.deploy(STACK, running=False)
for slot in (1, 2):
    past_task(engine, "shop_till", "shutdown", 3000, 60 - 10 * slot, slot=slot)
release("shop_till", "example/till:1.1", "paused")
engine.service("shop_till")["UpdateStatus"]["StartedAt"] = timestamp(55)
past_task(engine, "shop_till", "running", 54, 49)
for ago in (44, 30, 17):
    past_task(engine, "shop_till", "failed", ago, ago - 13, slot=2)
past_task(engine, "shop_till", "ready", 4, 4, slot=2)
engine.node("cedar")["Status"]["State"] = "down"
past_task(engine, "shop_db", "running", 3000, 2990, desired="shutdown", node="cedar")
past_task(engine, "shop_db", "pending", 30, 30, node=None,
          error="no suitable node (scheduling constraints not satisfied on 2 nodes; 1 node not available for new tasks)")
put("stack.yml", STACK.replace("till:1.0", "till:1.1"))
report = run("watch shop --timeout 20s").exits(1).says("shop_db, which is down")
report.lacks(r"--image example/till:1.0|service rollback (--\S+ )*shop_till")
