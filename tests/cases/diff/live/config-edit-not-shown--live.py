"""Against a swarm, a line is shown only if a commit has it. One that was added on the server, or is not committed, is counted."""
from pathlib import Path

from mocks import Engine, commit, put, run

STACK = """
services:
  api:
    image: example/api:1.4
    configs: [{source: app, target: /etc/app.ini}]
configs:
  app: {file: FILE, name: app_v1}
"""
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", STACK.replace("FILE", "./app.ini"))
put("app.ini", "workers = 4\nupload_limit = 2m\n")
commit()
on_server = Path.home() / "app.ini"
on_server.write_text("workers = 4\nupload_limit = 2m\nunlock = apricot\n")
Engine().deploy(STACK.replace("FILE", str(on_server)))

put("stack.yml", STACK.replace("FILE", "./app.ini").replace("v1", "v2"))
put("app.ini", "workers = 4\nupload_limit = 20m\n")
commit()
put("app.ini", "workers = 4\nupload_limit = 20m\nunlock = bilberry\n")

run("diff --live --images=false shop").says("2 lines added, 2 removed").lacks("upload_limit")
full = run("diff --live --images=false shop -v")
full.says("- app.ini:2: upload_limit = 2m").says(r"\+ app.ini:2: upload_limit = 20m").says("2 lines not shown")
full.hides("apricot", "bilberry", "unlock")
