"""With an open inventory, a pause in a stack file checks only the open stacks. A save checks all of them."""
import os
from pathlib import Path
from tempfile import NamedTemporaryFile

from editing import WEB, Window, commit, soon

NAMES = [f"shop{it}" for it in range(8)]
PORT = '    ports: ["8443:80"]\n'
CLASH = {("port-held-by-another-service", 4)}
commit({"deploy.sh": "".join(f"docker stack deploy -c {it}.yml {it}\n" for it in NAMES),
        "nodes.yml": "nodes:\n  m1: {role: manager}\n  m2: {role: manager}\n",
        **{f"{it}.yml": WEB for it in NAMES}, "shop1.yml": WEB + PORT})
os.environ["SWARM_PLAN_LOG"] = "debug"

with NamedTemporaryFile() as log:
    stderr = os.dup(2)
    os.dup2(log.fileno(), 2)
    window = Window("nodes.yml", options={"diagnosticDelay": 0})
    os.dup2(stderr, 2)

    def checks() -> int:
        assert "even-manager-count" in window.rules(2)
        return Path(log.name).read_text().count("checking a stack for the editor")

    for name in "shop0.yml", "shop1.yml":
        window.open(name)
    before = checks()
    edited = {"uri": (window.root / "shop0.yml").as_uri(), "version": 2}
    window.send(method="textDocument/didChange", params={"textDocument": edited, "contentChanges": [{"text": WEB + PORT}]})
    soon(lambda: window.errors("shop1.yml"), CLASH)
    assert checks() == before + 2

    Path("shop0.yml").write_text(WEB + PORT)
    window.send(method="textDocument/didSave", params={"textDocument": edited})
    assert checks() >= before + 2 + len(NAMES)
