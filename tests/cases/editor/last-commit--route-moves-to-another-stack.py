"""The editor compares the routes of the whole swarm, and has the findings of the hook in the same files."""
import json
import subprocess
import sys
from pathlib import Path

from editing import WEB, Window, commit

NETWORK = "    networks: [proxy]\nnetworks: {proxy: {external: true}}\n"


def stack(*labels: str) -> str:
    lines = ["enable=true", "http.services.NAME.loadbalancer.server.port=80", "http.routers.NAME.rule=Host(`NAME.example.org`)", *labels]
    return WEB + "    deploy:\n      labels:\n" + "".join(f"        - traefik.{it}\n" for it in lines) + NETWORK


ROUTE, USE = "http.routers.admin.rule=Host(`admin.example.org`)", "http.routers.admin.middlewares=login"
LOGIN, OTHER = "http.middlewares.login.forwardauth.address=https://login.example.org", "http.routers.NAME.priority=5"
PROXY = """services:
  proxy:
    image: traefik:v3.6
    command: [--providers.swarm, "--entrypoints.web.address=:80"]
    ports: ["80:80"]
    volumes: [/var/run/docker.sock:/var/run/docker.sock]
"""
commit({"deploy.sh": "".join(f"docker stack deploy --prune -c {it}.yml {it}\n" for it in "pab"), "p.yml": PROXY + NETWORK,
        "a.yml": stack(ROUTE, USE).replace("NAME", "a"), "b.yml": stack(LOGIN).replace("NAME", "b")})
for a, b, wanted in [(stack(), stack(LOGIN, ROUTE, USE), []),
                     (WEB.replace("web", "job"), stack(LOGIN, ROUTE, USE), ["route-removed"]),
                     (stack(), stack(LOGIN, ROUTE), ["route-loses-protection"]),
                     (stack(ROUTE), stack(), ["route-loses-protection"]),
                     (stack(), stack(), ["route-removed"]),
                     (stack(), stack(LOGIN, OTHER), ["route-removed"])]:
    Path("a.yml").write_text(a.replace("NAME", "a"))
    Path("b.yml").write_text(b.replace("NAME", "b"))
    report = subprocess.run([sys.argv[1], "check", "--new", "--changed", "--format=json"], capture_output=True).stdout
    of_hook = [(it["path"], it["rule"]) for it in json.loads(report)["findings"] if it["rule"].startswith("route-")]
    of_editor = []
    for name in "a.yml", "b.yml":
        window = Window(name)
        window.lenses()  # They wait for the comparison.
        of_editor += [(name, it) for it in window.rules(2) if it.startswith("route-")]
    assert of_editor == of_hook and [rule for _, rule in of_hook] == wanted, (of_editor, of_hook, wanted)
