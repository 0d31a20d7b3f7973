"""A completion brings the spaces and quotes that YAML needs, and is not offered where it cannot be valid."""
from editing import DEPLOY, WEB, commit
from typist import Typist

commit({"deploy.sh": DEPLOY, "stack.yml": WEB, ".env": "TAG=1\n", "a #1.env": "", "nodes.yml": "nodes: {m1: {role: manager}}\n"})
window = Typist()
PLACED = "deploy: {placement: {constraints: [%s]}}"
for typed, label, wanted in [
    ("deploy:\n      mode:‸", "global", "deploy:\n      mode: global"),
    ("deploy: {mode:‸}", "global", "deploy: {mode: global}"),
    ("deploy: {mode: gl‸obal}", "global", "deploy: {mode: global}"),
    ("cap_add:\n      -‸", "CHOWN", "cap_add:\n      - CHOWN"),
    ('stop_signal: "SIG‸', "SIGINT", 'stop_signal: "SIGINT"'),
    ('stop_signal: "SIG‸"', "SIGINT", 'stop_signal: "SIGINT"'),
    ('"ini‸"', "init", '"init": true'),
    ("init: ‸# why", "true", "init: true # why"),
    ("env_file: ‸", "./a #1.env", 'env_file: "./a #1.env"'),
    ("command: [v${‸}/x, y]", "TAG", 'command: ["v${TAG}/x", y]'),
    ("environment: {A: $‸}", "TAG", 'environment: {A: "${TAG}"}'),
    (PLACED % "node.role==m‸", "node.role==manager", PLACED % "node.role==manager"),
    (PLACED % "node.role !‸", "node.role != worker", PLACED % "node.role != worker"),
    (PLACED % "node.ro‸le == worker", "node.role == manager", PLACED % "node.role == manager"),
    ('healthcheck:\n      test: ‸["CMD", "true"]', '["NONE"]', None),
    ("healthcheck:\n      test:‸\n        - CMD", '["NONE"]', None),
    ("ports:\n      - ‸\n        target: 80", '"8080:80"', None),
    ("labels:\n      a: b\n      ‸", "- traefik.enable", None),
    ("labels:\n      - a=b\n      ‸", "traefik.enable", None),
    ("labels:\n      - a=b\n      ‸", "- traefik.enable", "labels:\n      - a=b\n      - traefik.enable=true"),
]:
    found = window.completions(f"{WEB}    {typed}\n").get(label)
    assert found == (wanted and f"{WEB}    {wanted}\n"), (typed, found)

assert Typist("nodes.yml").completions("nodes:\n  m1:\n    role:‸")["manager"].endswith("role: manager")
