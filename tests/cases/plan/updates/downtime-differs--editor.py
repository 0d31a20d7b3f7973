"""The lens and the hover have the times of `diff`, and an update that fails has none."""
import re
import subprocess
import sys
from pathlib import Path

from editing import DEPLOY, Window, commit, soon

STACK = """services:
  api: {image: "example/api:1.0", deploy: {replicas: 3, update_config: {delay: 40s}}}
  cache: {image: "redis:7.2"}
  db:
    image: postgres:16
    environment: {POSTGRES_HOST_AUTH_METHOD: trust}
    volumes: [data:/var/lib/postgresql/data]
volumes: {data: {}}
"""
commit({"deploy.sh": DEPLOY, "stack.yml": STACK, "nodes.yml": "nodes: {m1: {role: manager}}\n"})
Path("stack.yml").write_text(STACK.replace("1.0", "1.1").replace("7.2", "7.4").replace(":16", ":17"))
report = subprocess.run([sys.argv[1], "diff", "HEAD", "--show", "updates"], capture_output=True, text=True, check=False).stdout
duration = re.findall(r"3 tasks.*stop-first, (\d+m\d*s?)", report)[0]
down = re.findall(r"down for \w+", report)[0]

window = Window()
soon(window.lenses, {2: f"will restart 3 tasks, takes about {duration}: image changed", 3: f"will restart 1 task, {down}: image changed"})
for key, words in ("api: ", duration), ("cache: ", down):
    hover = window.about("hover", position=window.at(key))["contents"]["value"]
    assert words in hover.partition("can run")[2], hover
hover = window.about("hover", position=window.at("db:"))["contents"]["value"]
assert "will take" not in hover, hover
