"""A running swarm has no files, so Git's history shows that the mounted directory has only moved."""
import os
import subprocess

from mocks import Engine, put, run

STACK = """
services:
  charts:
    image: grafana/grafana:12.0.2
    volumes: ["SOURCE:/var/lib/grafana/dashboards"]
"""


def git(*words: str) -> None:
    subprocess.run(["git", "-c", "user.name=test", "-c", "user.email=test@example.org", *words], check=True)


def commit(source: str) -> None:
    put("stack.yml", STACK.replace("SOURCE", source))
    git("add", "-A")
    git("commit", "-qm", "change")


put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("boards/sales.json", '{"title": "Sales"}\n')
git("init", "-q")
commit("/srv/shop/boards")
Engine().deploy(STACK.replace("SOURCE", "/srv/shop/boards"))

os.rename("boards", "dashboards")
commit("/srv/shop/dashboards")
run("diff --live --images=false shop").says("charts will restart").lacks("without its data")

commit("/srv/other/dashboards")
run("diff --live --images=false shop").says("without its data")
