"""A harm that can be planned has the comment that accepts it as an action, also if a variable brings it."""
from pathlib import Path

from editing import DEPLOY, Window, commit, soon

LOGIN = "        - traefik.http.routers.web.middlewares=login\n"
STACK = f"""services:
  db:
    image: postgres:${{PG}}
    volumes: [data:/var/lib/postgresql/data]
  web:
    image: example/web:1.4
    deploy:
      labels:
        - traefik.enable=true
        - traefik.http.routers.web.rule=Host(`a.example.org`)
{LOGIN}        - traefik.http.middlewares.login.forwardauth.address=https://login.example.org
        - traefik.http.services.web.loadbalancer.server.port=80
volumes:
  data:
"""
commit({"deploy.sh": "set -a\n. ./prod.env\n" + DEPLOY, "stack.yml": STACK, "prod.env": "PG=16\n"})
Path("prod.env").write_text("PG=17\n")
Path("stack.yml").write_text(STACK.replace(LOGIN, ""))
window = Window()
rules = {"image-major-jump", "route-loses-protection"}
soon(lambda: rules & set(window.rules(2)), rules)
for found in window.diagnostics():
    if found["code"] in rules:
        actions = window.about("codeAction", range=found["range"], context={"diagnostics": [found]})
        assert any(f"ignore[{found['code']}: " in it["title"] for it in actions), (found, actions)
