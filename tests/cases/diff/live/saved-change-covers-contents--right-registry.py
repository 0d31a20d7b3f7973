"""Only one of the two jobs asks the registry for the digest of a new service's image. The deploy is still the same."""
from pathlib import Path

from mocks import Engine, Registry, commit, put, run

SAVED = Path.home() / "reviewed.json"
registry = Registry()
registry.push("web:1.4")
Engine(registry)
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", f"services:\n  web:\n    image: {registry.host}/web:1.4\n")
commit()
run(f"diff --live shop -o {SAVED}").exits(0)
run(f"diff --live --images=false shop --check {SAVED}").exits(0).says("web will be created")
