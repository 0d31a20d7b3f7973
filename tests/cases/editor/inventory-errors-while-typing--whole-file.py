"""A correct inventory has no error while it is typed. A mistake has one after a pause, an unfinished key on saving."""
from editing import DEPLOY, WEB, commit
from typist import Typist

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
window = Typist("nodes.yml")
assert window.type("‸", NODES) == {()}

NODE = "nodes:\n  m1:\n    role: manager\n  w1:\n    ‸"
for keys, errors in ("role: w", 0), ("role: wr", 1), ("labz", 1), ("lab", 0):
    assert window.type(NODE, keys) == {()}, keys
    assert len(window.pause()) == errors, keys
assert window.save()

# A quick fix is for the current text, even before a pause.
cursor = window.edit(NODE.replace("‸", "role: wro‸ker"))
[fix] = window.about("codeAction", range={"start": cursor, "end": cursor}, context={"diagnostics": []})
assert window.applied(fix["edit"]["changes"][window.document["uri"]]).endswith("    role: worker")
