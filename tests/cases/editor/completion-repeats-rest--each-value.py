"""Completing inside a value replaces the part at the cursor, and keeps what follows."""
from editing import DEPLOY, commit
from typist import Typist

STACK = "volumes: {data: {}}\nservices:\n  db:\n    image: postgres:17\n"
commit({"deploy.sh": DEPLOY, "stack.yml": STACK, ".env": "TAG=1.4\n", "conf/app.env": "A=1\n"})
window = Typist()
for typed, wanted in [
    ("volumes:\n      - da‸:/files", "volumes:\n      - data:/files"),
    ('volumes: ["d‸at:/files:ro"]', 'volumes: ["data:/files:ro"]'),
    ("volumes:\n      - source: d‸at", "volumes:\n      - source: data"),
    ("environment:\n      - POSTGRES_US‸=shop", "environment:\n      - POSTGRES_USER=shop"),
    ("env_file: conf/a‸pp.env", "env_file: conf/app.env"),
    ("user: ${T‸:-1.4}", "user: ${TAG:-1.4}"),
    ("user: ${T‸A-${OTHER}}", "user: ${TAG-${OTHER}}"),
    ("user: ${T‸-${OTHER}", "user: ${TAG}-${OTHER}"),
    ("user: ${T‸:staff", "user: ${TAG}:staff"),
    ("user: ${T‸", "user: ${TAG}"),
    ("user: a\n  web:\n    image: ng‸in:1.2", "user: a\n  web:\n    image: nginx:1.2"),
]:
    found = [it.removeprefix(STACK).strip() for it in window.completions(f"{STACK}    {typed}\n").values()]
    assert wanted in found, (typed, found)
