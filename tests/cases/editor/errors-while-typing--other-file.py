"""A stack follows its inventory after a pause, and not at each key."""
from editing import DEPLOY, WEB, commit
from typist import Typist

NODES = "nodes:\n  m1: {role: manager, labels: {disk: ssd‸}}\n"
PLACED = WEB + "    deploy: {placement: {constraints: [node.labels.disk == ssd]}}\n"
commit({"deploy.sh": DEPLOY, "stack.yml": PLACED, "nodes.yml": NODES.replace("‸", "")})
window = Typist("nodes.yml")
window.open("stack.yml")
window.type(NODES, "2")
assert not window.errors("stack.yml")
window.pause()
assert window.errors("stack.yml") == {("constraint-unsatisfiable", 4)}
