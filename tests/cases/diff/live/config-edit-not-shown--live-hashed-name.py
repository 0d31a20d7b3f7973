"""Against a swarm, a config with a hash in its name gets its count and its lines, and a script gets its masks."""
from pathlib import Path

from mocks import Engine, commit, put, run

STACK = """
services:
  api:
    image: example/api:1.4
    command: [sh, -c, "prepare\\nset token apricot"]
    configs: [{source: app, target: /etc/app.ini}]
configs:
  app: {file: ./app.ini, name: "app_${HASH}"}
"""
put("deploy.sh", "export HASH=$(md5sum app.ini | cut -c1-8)\ndocker stack deploy -c stack.yml shop\n")
put("stack.yml", STACK)
put("app.ini", "upload_limit = 2m\n")
commit()
Engine().deploy(STACK.replace("${HASH}", "1f2e3d4c").replace("./app.ini", str(Path("app.ini").resolve())))

put("stack.yml", STACK.replace("apricot", "bilberry"))
put("app.ini", "upload_limit = 20m\n")
commit()

run("diff --live --images=false shop").says("1 line added, 1 removed")
run("diff --live --images=false shop -v").says(r"\+ app.ini:1: upload_limit = 20m").hides("apricot", "bilberry")
