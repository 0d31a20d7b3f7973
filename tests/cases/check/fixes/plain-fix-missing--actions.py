"""The editor offers the fixes for everyday mistakes, including one that depends on the last commit."""
from pathlib import Path

from editing import DEPLOY, Window, commit, soon

STACK = """configs:
  site: {file: ./site.conf}
services:
  db:
    image: postgres:17
    configs: [site]
"""


def offers(window: Window, rule: str, title: str) -> bool:
    diagnostics = [it for it in window.diagnostics() if it["code"] == rule]
    return any(title in action["title"] for it in diagnostics
               for action in window.about("codeAction", range=it["range"], context={"diagnostics": [it]}))


def expect(line: str, rule: str, title: str) -> None:
    Path("stack.yml").write_text(f"{STACK}    {line}\n")
    window = Window()
    soon(lambda: (title, offers(window, rule, title)), (title, True))


commit({"deploy.sh": DEPLOY, "stack.yml": STACK, "site.conf": "one\n", "nodes.yml": "nodes: {m1: manager}\nsecrets: [tls]\n"})
expect("labels:", "wrong-type", "Remove the empty")
expect("image: postgres:17", "duplicate-key", "Remove the second")
expect("labels: [team: shop]", "wrong-type", "NAME=VALUE")
expect("tmpfs: /run", "key-ignored", "to `volumes`")
expect("environment: {POSTGRES_PASSWORD: Hq4-zzP81mwT}", "secret-in-environment", "Docker secret")
Path("site.conf").write_text("two\n")
expect("", "config-content-changed", "Rename the config")
