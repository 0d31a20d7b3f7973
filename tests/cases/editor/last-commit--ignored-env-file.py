"""A file that Git ignores counts for the last commit too, so an edit of it is no change."""
from editing import DEPLOY, WEB, Window, commit, soon

commit({".gitignore": ".env\n", ".env": "MODE=a\n", "deploy.sh": "set -a; . ./.env\n" + DEPLOY,
        "stack.yml": WEB + "    environment:\n      MODE: ${MODE}\n"})
window = Window()
soon(window.lenses, {})
window.change_on_disk(".env", "MODE=b\n")
window.send(method="textDocument/didSave", params={"textDocument": window.document})
soon(window.lenses, {})
