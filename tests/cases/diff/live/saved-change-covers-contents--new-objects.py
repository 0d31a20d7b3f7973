"""The changes only name a new secret, network or service. `--check` still notices an edit of one, in any of several stacks."""
import json
from pathlib import Path

from mocks import Engine, commit, put, run

STACK = """
services:
  web:
    image: example/web:1.4
    secrets: [signing]
    networks: [back]
secrets:
  signing: {file: ./signing.txt, name: signing_v2}
networks:
  back: {internal: true}
"""
SAVED = Path.home() / "reviewed.json"
CHECK = f"diff --live --images=false --check {SAVED}"
Engine()
put("deploy.sh", "docker stack deploy -c blog.yml blog\ndocker stack deploy -c stack.yml shop\n")
put(".gitignore", "signing.txt\n")
put("signing.txt", "walnut-harbor")
put("blog.yml", "services:\n  ghost:\n    image: example/ghost:5.1\n")
put("stack.yml", STACK)
commit()
run(f"diff --live --images=false -o {SAVED}").exits(0)
run(CHECK).exits(0)

for old, new in (("web:1.4", "web:1.5"), ("internal: true", "internal: false")):
    put("stack.yml", STACK.replace(old, new))
    run(CHECK).exits(1).says("no longer makes the saved changes")
put("stack.yml", STACK)

put("signing.txt", "cherry-harbor")
run(CHECK).exits(1).says("content of secret signing_v2").hides("cherry-harbor", "walnut-harbor")

# The file of an earlier release has no such hash.
document = json.loads(SAVED.read_text())
del document["hidden_values"]
SAVED.write_text(json.dumps(document))
run(CHECK).exits(0)
