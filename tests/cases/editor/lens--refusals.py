"""No lens says that Docker refuses a stack: a diagnostic does, if it is certain."""
from pathlib import Path

from editing import DEPLOY, WEB, Window, commit, soon

PARTIAL = "include: [secrets.yml]\n" + WEB + "    secrets: [mail]\n    deploy: {placement: {constraints: [node.role == manager]}}\n"
for files, errors in [({"stack.yml": PARTIAL, "secrets.yml": "secrets:\n  mail: {external: true}\n"}, 0),
                      ({"stack.yml": WEB + "  worker:\n    deploy: {replicas: 2}\n", "deploy.sh": DEPLOY}, 1)]:
    commit(files)
    for edit in "", "# edited\n":
        Path("stack.yml").write_text(files["stack.yml"] + edit)
        window = Window()
        soon(lambda: (len(window.rules()), window.lenses()), (errors, {}))
