"""Search needs a secret that the swarm lacks, so the suggested command releases only the new service."""
import copy

from mocks import Engine, commit, put, run

STACK = """
services:
  app:
    image: example/app:2.0
    deploy: {replicas: 2, update_config: {failure_action: rollback}}
  search:
    image: example/search:1.0
    deploy:
      placement: {constraints: [node.hostname == alder]}
      resources: {reservations: {memory: 1G}}
"""
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", STACK)
commit()
engine = Engine()
engine.deploy(STACK)
service = engine.service("shop_app")
failed = service["PreviousSpec"] = copy.deepcopy(service["Spec"])
failed["TaskTemplate"]["ContainerSpec"]["Image"] = failed["Labels"]["com.docker.stack.image"] = "example/app:2.1"
service["UpdateStatus"] = {"State": "rollback_completed", "Message": "rollback completed"}
engine.add_task("shop_app", "failed", "shutdown")["Spec"] = failed["TaskTemplate"]
NEXT = STACK.replace("app:2.0", "app:2.1").replace("search:1.0", "search:1.1")
put("stack.yml", NEXT + "    secrets: [token]\n  mail:\n    image: example/mail:1.0\nsecrets:\n  token: {external: true}\n")
run("diff --live --new --images=false shop").exits(1).says("--only mail ")
