"""A new inventory does not keep the error about a missing file alive."""
from editing import DEPLOY, WEB, Window, commit, git, soon

commit({"deploy.sh": DEPLOY, "stack.yml": WEB + "    configs: [rules]\nconfigs:\n  rules: {file: ./rules.toml}\n"})
for can_pull in True, False:
    git("clean -f")
    window = Window(can_pull=can_pull)
    soon(lambda: len(window.rules()), 1)
    window.change_on_disk("nodes.yml", "nodes:\n  m1: {role: manager}\n")
    soon(lambda: len(window.rules()), 1)
    window.change_on_disk("rules.toml", "limit = 5\n")
    soon(window.rules, [])
