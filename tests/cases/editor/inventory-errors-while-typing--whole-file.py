"""A correct inventory has no error while it is typed. A mistake has one after a pause, an unfinished key on saving."""
from editing import DEPLOY, WEB, Window, commit, soon

NODES = """nodes:
  m1: {role: manager, cpus: 2}
  w1:
    labels:
      zone: north
    role: worker
    memory: 8GiB
  w2:
    availability: drain
secrets: [token]
networks:
  - edge
"""
commit({"deploy.sh": DEPLOY, "stack.yml": WEB, "nodes.yml": ""})
window = Window("nodes.yml")


def errors(text: str) -> set[tuple[str, int]]:
    change = {"textDocument": {**window.document, "version": len(text) + 2}, "contentChanges": [{"text": text}]}
    window.send(method="textDocument/didChange", params=change)
    return window.errors("nodes.yml")


starts = [NODES[:end + 1] for end in range(len(NODES))]
noisy = {it[-24:]: found for it in starts if (found := errors(it))}
assert not noisy, noisy

NODE = "nodes:\n  m1:\n    role: manager\n  w1:\n    "
errors(NODE)
assert not errors(NODE + "role: w") and errors(NODE + "role: wr")
errors(NODE + "lab")
errors(NODE + "labz")
soon(lambda: len(window.rules()), 1)
assert not errors(NODE + "lab")
window.send(method="textDocument/didSave", params={"textDocument": window.document})
assert window.rules()
