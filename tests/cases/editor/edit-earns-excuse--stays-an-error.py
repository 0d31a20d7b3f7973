"""A mistake in a committed stack is an error, even if another file could complete the stack, or Compose could run it."""
from editing import commit, soon
from typist import Typist

STACK = "services:\n  web:\n    image: nginx:1.27\n    deploy: {replicas: 2}\n"
commit({"stack.yml": STACK, "stack.prod.yml": "services:\n  web:\n    networks: [edge]\nnetworks:\n  edge:\n"})
window = Typist()
assert window.rules() == []

for mistake in "    networks: [edge]\n", "    mem_limit: 512m\n":
    window.edit(STACK + mistake)
    window.save()
    soon(lambda: len(window.rules()), 1)
    window.edit(STACK)
    window.save()
    soon(window.rules, [])
