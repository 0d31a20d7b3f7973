"""The error about an unfinished word appears without a save, if the user does not go on."""
from editing import DEPLOY, WEB, Window, commit, soon

commit({"deploy.sh": DEPLOY, "stack.yml": WEB})
windows = [Window(can_pull=it) for it in (True, False)]
for window in windows:
    window.send(method="textDocument/didChange", params={
        "textDocument": {**window.document, "version": 2}, "contentChanges": [{"text": WEB + "    healthch\n"}]})
for window in windows:
    soon(window.rules, ["yaml-syntax"])
