"""A pause hides only the errors that finishing the current word would remove."""
from editing import DEPLOY, WEB, commit
from typist import Typist

STACK = WEB + "    environment:\n      TZ: UTC\n"
commit({"deploy.sh": DEPLOY, "stack.yml": STACK})
window = Typist()
for line, keys, is_mistake in [
    ("      ‸", "DEBUG", False),
    ("      ‸", "DEBUG=1", True),
    ("      ‸", "DEBUG:1", True),
    ("      ‸", "DEBUG: ${", True),
    ("    ‸", "healthch", False),
    ("    ‸", "user: ", False),
    ("    ‸", "image: ", True),
    ("    labels:\n      - a=b\n      ‸", "team", True),
    ("    deploy: {replicas: 2, ‸}", "mode: repl", False),
    ("    deploy: {replicas: two, ‸}", "mode: repl", True),
    ("    deploy: {replicaz: 2, ‸}", "mo", True),
]:
    window.edit(STACK)
    window.type(STACK + line + "\n", keys, 3)
    assert bool(window.pause()) == is_mistake, (line, keys, window.diagnostics())
