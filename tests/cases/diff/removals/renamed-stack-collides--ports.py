"""The old stack keeps its ports and its data, unless the deploy removes it first."""
from mocks import Engine, commit, inventory, put, run

WEB = "services: {web: {image: 'example/web:1.4', ports: [{target: 80, published: 4100, mode: %s}]}}\n"
DATABASE = """
services:
  db:
    image: postgres:17.2
    environment: {POSTGRES_HOST_AUTH_METHOD: trust}
    volumes: ["/srv/rows:/var/lib/postgresql/data"]
    deploy: {placement: {constraints: [node.hostname == alder]}}
"""
DEPLOY = "docker stack deploy -c stack.yml store\n"


def rename(stack: str, command: str, collision: str) -> None:
    put("stack.yml", stack)
    put("deploy.sh", DEPLOY.replace("store", "shop"))
    put("notes.txt", command)
    commit()
    Engine().deploy(stack)
    for script in (DEPLOY, DEPLOY + "docker stack rm shop\n"):
        put("deploy.sh", script)
        run(command).says(collision).exits(int(command.startswith("diff")))
    put("deploy.sh", "docker stack rm shop\nsleep 30\n" + DEPLOY)
    run(command).exits(0).lacks(f"{collision}|will keep running")


for command in ("diff HEAD", "diff HEAD store", "check --new --changed", "diff --live --images=false store"):
    rename(WEB % "ingress", command, "4100/tcp is already used by the running service `shop_web`")
    rename(DATABASE, command, "both write to")

inventory(alder="x86_64")
rename(WEB % "ingress", "diff HEAD", "docker service rm shop_web")
rename(WEB % "host", "diff HEAD", "unplaceable-task")
