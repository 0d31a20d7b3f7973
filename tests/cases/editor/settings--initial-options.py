"""The editor's options win over `[[stacks]]`, outlast an empty configuration, and also apply to pulled diagnostics."""
from editing import WEB, Window, commit, soon

commit({"swarm-plan.toml": '[[stacks]]\nname = "a"\nfiles = ["stack.yml"]\nnodes = "live.yml"\n',
        "live.yml": "nodes:\n  one: {role: manager}\n", "test.yml": "nodes:\n  two: {role: manager}\n",
        "stack.yml": WEB + "    deploy: {placement: {constraints: [node.hostname == one]}}\n"})
window = Window(options={"nodes": "test.yml"})
for settings, rules in ({}, ["constraint-unsatisfiable"]), ({"diagnostics": False}, []):
    window.send(method="workspace/didChangeConfiguration", params={"settings": settings})
    soon(window.rules, rules)
    assert "OWNER" not in str(window.diagnostics())
