"""The inventory of one stack is checked, and a part of a work tree, but an empty file only once it is saved."""
from editing import WEB, Window, commit, git, soon

commit({"swarm-plan.toml": '[[stacks]]\nname = "a"\nfiles = ["apps/a.yml"]\nnodes = "live.yml"\n'
                           '[[stacks]]\nname = "b"\nfiles = ["stack.yml"]\n',
        "live.yml": "nodes:\n  one: {role: boss}\n", "apps/a.yml": WEB + "    networks: [edge]\n", "stack.yml": ""})
soon(Window("live.yml").rules, ["invalid-inventory"])
window = Window()
assert window.diagnostics() == []
window.send(method="textDocument/didSave", params={"textDocument": window.document})
assert window.rules()
git("worktree add trees/next")
for folder, name in ("trees/next/apps", "a.yml"), ("trees", "next/apps/a.yml"):
    soon(Window(name, folder=folder).rules, ["undefined-network"])
