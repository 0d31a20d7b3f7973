"""A correct stack has no error while it is typed. A mistake has one after a pause, an unfinished key on saving."""
from editing import DEPLOY, commit
from typist import Typist

STACK = """services:
  web:
    image: nginx:1.27
    ports:
      - "8080:80"
    command: ["serve", "-v"]
    environment:
      LEVEL: ${LEVEL:-info}
    deploy:
      replicas: 2
      update_config: {order: start-first, delay: 10s}
      placement:
        constraints:
          - node.role == worker
"""
commit({"deploy.sh": DEPLOY, "stack.yml": ""})
window = Typist()
assert window.type("‸", STACK) == {()}
for mistake in "    netwz", "    stop_grace_period: 1x", "      mode: globl":
    assert window.type(STACK + "‸", mistake, 4) == {()}
    assert len(window.pause()) == 1, mistake
for start in "      mode: repl", "    netw":
    assert window.type(STACK + "‸", start, 4) == {()}
    assert not window.pause(), start
assert window.save()
