"""All stacks have a `web` on one network. That mild conflict does not make a pause check them all."""
import os
from pathlib import Path
from tempfile import NamedTemporaryFile

from editing import WEB, Window, commit

NAMES = [f"shop{it}" for it in range(8)]
STACK = WEB + "    networks: [edge]\nnetworks: {edge: {external: true}}\n"
commit({"deploy.sh": "".join(f"docker stack deploy -c {it}.yml {it}\n" for it in NAMES),
        "nodes.yml": "nodes:\n  m1: {role: manager}\n  m2: {role: manager}\n", **{f"{it}.yml": STACK for it in NAMES}})
os.environ["SWARM_PLAN_LOG"] = "debug"

with NamedTemporaryFile() as log:
    stderr = os.dup(2)
    os.dup2(log.fileno(), 2)
    window = Window("nodes.yml", options={"diagnosticDelay": 0})
    os.dup2(stderr, 2)

    def checks() -> int:
        assert "even-manager-count" in window.rules(2)
        return Path(log.name).read_text().count("checking a stack for the editor")

    window.open("shop0.yml")
    edited = {"uri": (window.root / "shop0.yml").as_uri(), "version": 2}

    def codes() -> list[str]:
        return [it["code"] for it in window.ask("textDocument/diagnostic", textDocument=edited)["items"]]

    assert "alias-conflict" in codes()
    before = checks()
    window.send(method="textDocument/didChange", params={"textDocument": edited, "contentChanges": [{"text": STACK + "# note\n"}]})
    assert "alias-conflict" in codes()
    assert checks() == before + 1, checks() - before
