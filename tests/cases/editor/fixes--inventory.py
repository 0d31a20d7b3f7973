"""A misspelled key or value of an inventory has a fix."""
from editing import DEPLOY, WEB, Window, commit

commit({"deploy.sh": DEPLOY, "stack.yml": WEB, "nodes.yml": "nodes:\n  a:\n    role: 'manger'\n    memroy: 4GiB\n"})
window = Window("nodes.yml")
assert window.actions("memroy") == {"Change to `memory`": True}
assert not window.actions("nodes")

[action] = window.about("codeAction", range={"start": window.at("manger"), "end": window.at("manger")}, context={"diagnostics": []})
edit = {"range": {"start": window.at("manger"), "end": window.at("'")}, "newText": "manager"}
assert action["edit"]["changes"] == {window.document["uri"]: [edit]}, action
