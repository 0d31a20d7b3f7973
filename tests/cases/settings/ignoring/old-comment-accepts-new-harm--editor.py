"""The editor offers the comment that accepts one harm."""
from pathlib import Path

from editing import DEPLOY, WEB, Window, commit, soon

commit({"stack.yml": WEB + "  mailer:\n    image: example/mailer:2.0\n", "deploy.sh": DEPLOY})
Path("stack.yml").write_text(WEB)
window = Window()
soon(lambda: window.rules(2), ["orphaned-service"])

[finding] = [it for it in window.diagnostics() if it["code"] == "orphaned-service"]
actions = window.about("codeAction", range=finding["range"], context={"diagnostics": []})
[action] = [it for it in actions if it["title"].startswith("Accept")]
[[edit]] = action["edit"]["changes"].values()
assert edit["newText"] == "# swarm-plan: ignore[orphaned-service: mailer]\n", edit
assert edit["range"]["start"] == {"line": 0, "character": 0}, edit
