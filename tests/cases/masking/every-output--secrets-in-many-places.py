"""No output shows a secret of either version of a stack, wherever it is written."""
import contextlib
import os
import pty
import subprocess
import sys
from pathlib import Path

from editing import DEPLOY, Window, commit

STACK = """x-word: &word Alias7Kq2Old
services:
  web:
    image: example/web:1.4
    command: serve --password ${WORD} --token Option7Kq2Old
    healthcheck: {test: [CMD, redis-cli, -a, Health7Kq2Old, ping]}
    env_file: web.env
    environment:
      DB_PASSWORD: Literal7Kq2Old
      ADMIN_PASSWORD: *word
      MAIL_PASSWORD: ${MAIL:-Default7Kq2Old}
      DATABASE: postgres://shop:${PART}@db/shop
      CONNECTION: ${CONN}
      COPY: ${WORD}
      PEER_URL: http://${WORD}:80
      GREETING: ${API_TOKEN}
    logging: {driver: splunk, options: {splunk-token: Driver7Kq2Old}}
    deploy:
      labels:
        - traefik.enable=true
        - traefik.http.routers.a.rule=Host(`a.example.org`) && Header(`X-Api-Token`, `Header7Kq2Old`)
        - traefik.http.routers.b.rule=Host(`b.example.org`) && PathPrefix(`/${WORD}`)
        - traefik.http.routers.c.rule=Host(`${WORD}.example.org`)
        - traefik.http.services.a.loadbalancer.server.port=9000
  worker:
    image: example/worker:${WORD}
    command: work --password ${PLAIN}
    volumes: ["/srv/Literal7Kq2Old:/data"]
    deploy: {placement: {constraints: ["node.labels.a == ${PART}", "node.labels.b != Literal7Kq2Old"]}}
  admin: {image: "example/admin:1", cap_add: ["${PART}"], user: "${PLAIN}"}
"""
FILES = {"stack.yml": STACK, "web.env": "SESSION_SECRET=File7Kq2Old\n", "deploy.sh": "set -a; . ./live.env\n" + DEPLOY,
         "live.env": "PLAIN=horsebattery\nWORD=Word7Kq2Old\nPART=part7kq2old\nCONN='Server=db;User Id=shop;Password=Conn7Kq2Old'\n",
         "nodes.yml": "nodes: [{hostname: m1, role: manager}]\n"}
os.environ["API_TOKEN"] = "Shell7Kq2Old"
commit(FILES)
for name, text in FILES.items():
    Path(name).write_text(text.replace("7Kq2Old", "9Zx4New").replace("7kq2", "9zx4"))
Path("../out").mkdir()


def in_terminal(words: str) -> str:
    screen, line = pty.openpty()
    process = subprocess.Popen([sys.argv[1], *words.split(), "--color=never"], stdout=line, stderr=line)
    os.close(line)
    shown = b""
    with contextlib.suppress(OSError):
        while part := os.read(screen, 1 << 16):
            shown += part
    assert process.wait() < 2, shown
    return shown.decode()


def look(*commands: str) -> None:
    outputs = {it: in_terminal(it) for it in commands}
    outputs |= {it.name: it.read_text() for it in Path("../out").iterdir() if it.name != "touched"}
    window = Window()
    hints = window.about("inlayHint", range={"start": {"line": 0, "character": 0}, "end": window.at("admin")})
    outputs["lenses and diagnostics"] = str([window.lenses(), window.diagnostics(), hints])
    for word in "WORD", "PART", "PLAIN", "CONN", "MAIL", "API_TOKEN", "web:\n", "worker:\n", "example/worker", "node.labels.a", "routers.b":
        outputs[f"hover {word!r}"] = str(window.about("hover", position=window.at(word)))
    assert all(outputs.values()), outputs
    leaks = [f"{name}: {text[max(at - 60, 0):at + 20]!r}"
             for name, text in outputs.items() for mark in ("7kq2", "9zx4", "horse") if (at := text.lower().find(mark)) >= 0]
    assert not leaks, "\n".join(leaks)


assert "Word9Zx4New" in in_terminal("config --show-secrets")
look(*(f"check -v --new --format {it}" for it in "human short json sarif github gitlab junit checkstyle markdown".split()),
     *(f"{words} -v --format {it}" for words in ("plan", "diff main") for it in ("human", "json", "markdown", "html")),
     "plan", "config", "specs", "ports -v", "diff main -o ../out/saved.json", "check --gate=../out --gate-base=main")
# Docker refuses this version, and its error quotes a value.
path = Path("stack.yml")
path.write_text(path.read_text().replace("    env_file", "    portz: []\n    stop_grace_period: ${WORD}\n    env_file"))
look("check -v", "check --diff --unsafe-fixes", "diff main -v", "plan", "config", "check --gate=../out --gate-base=main")
