"""Settings get no error while they are typed, and stacks keep the last valid ones."""
from editing import DEPLOY, WEB, commit
from typist import Typist

RULES = '[rules]\nimage-latest-tag = "error"\n'
commit({"deploy.sh": DEPLOY, "stack.yml": WEB.replace("1.4", "latest"), "swarm-plan.toml": RULES})
window = Typist("swarm-plan.toml")
window.open("stack.yml")
assert window.type(RULES + "‸\n", '[[stacks]]\nname = "shop"\nfiles = ["stack.yml"]', 2) == {()}

STARTS = ["unused-vol", "unused-volume = ", 'unused-volume = "of', "[[sta", '[[stacks]]\nname = "shop"\n']
MISTAKES = ["unusedz", 'unused-volume = "of"', 'unused-volume = "x', "[rulez]"]
for keys in STARTS + MISTAKES:
    assert window.type(RULES + "‸\n", keys, 3) == {()}, keys
    assert bool(window.pause()) == (keys in MISTAKES), keys
    assert window.errors("stack.yml") == {("image-latest-tag", 3)}, keys

window.edit(RULES.replace("error", "off"))
assert not window.pause() and not window.errors("stack.yml")
window.type(RULES + "‸", "unused-vol")
assert window.save() == ["settings"]

# The saved mistake stays while another line is typed.
assert window.type("‸\n" + window.text, "pres") == {("settings",)}
assert window.pause() == ["settings"]
