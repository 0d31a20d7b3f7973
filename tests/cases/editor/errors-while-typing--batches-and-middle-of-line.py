"""No error appears during typing, whatever the edits look like. An earlier one stays until it is fixed."""
from editing import DEPLOY, WEB, commit
from typist import Typist

STACK = WEB + "    volumes: [/srv/files:/files]\n    deploy: {replicas: 2}\n    networks: [front]\n"
EARLIER = "undefined-network"
commit({"deploy.sh": DEPLOY, "stack.yml": STACK})
window = Typist()
for before, keys in ("1.4", '\n    command: ["serve", "-v"]'), ("web:1", "${MINOR:-0}"), ("[front", ', "default"'):
    for batch in 1, 3:
        shown = window.type(STACK.replace(before, before + "‸"), keys, batch)
        assert shown == {(EARLIER,)}, (keys, shown)

window.type(STACK.replace("{replicas", "{‸, replicas"), "mode: repl")
assert window.pause() == [EARLIER]
window.type(STACK.replace("web:1", "web:‸1"), "${")
assert set(window.pause()) - {EARLIER}

window.edit(STACK + "networks: {front: {}}\n")
assert window.rules() == []
