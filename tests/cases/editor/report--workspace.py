"""The workspace has the errors of `check`, and info only for open files. A skipped file with `deploy` has a hint."""
import json
import subprocess
import sys

from editing import WEB, Window, commit

STACK = WEB + "    ports: [{target: 80, published: 80, mode: host}]\n"
commit({"deploy.sh": "docker stack deploy -c a.yml a\ndocker stack deploy -c b.yml b\n", "a.yml": STACK, "b.yml": STACK,
        "nodes.yml": "nodes: {m1: {role: manager}}\n", "x/docker-compose.yml": WEB + "    deploy: {replicas: 1}\n"})
window = Window("x/docker-compose.yml")
assert window.rules(4) == ["not-checked"]
report = json.loads(subprocess.run([sys.argv[1], "check", "--format", "json"], capture_output=True).stdout)
files = {it["uri"].rpartition("/")[2]: it["items"] for it in window.ask("workspace/diagnostic", previousResultIds=[])["items"]}
for name in "a.yml", "b.yml":
    listed = [it["rule"] for it in report["findings"] if it["path"] == name and it["severity"] in ("error", "warning")]
    assert sorted(it["code"] for it in files[name]) == sorted(listed), files[name]
assert "port-held-by-another-service" in Window("b.yml").rules(3)
