"""A correct stack has no error on the line that is being typed. A wrong key has one at once, a wrong value after a pause."""
from editing import DEPLOY, Window, commit, soon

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
window = Window()


def errors(text: str) -> set[tuple[str, int]]:
    change = {"textDocument": {**window.document, "version": len(text) + 2}, "contentChanges": [{"text": text}]}
    window.send(method="textDocument/didChange", params=change)
    return window.errors("stack.yml")


starts = [STACK[:end + 1] for end in range(len(STACK))]
noisy = {it[-24:]: found for it in starts if (found := errors(it))}
assert not noisy, noisy
assert not errors(STACK + "    netw")
assert errors(STACK + "    netwz")
errors(STACK + "    stop_grace_period: 1")
errors(STACK + "    stop_grace_period: 1x")
soon(lambda: len(window.rules()), 1)
assert not errors(STACK) and not errors(STACK + "    netw")
window.send(method="textDocument/didSave", params={"textDocument": window.document})
assert window.rules()
