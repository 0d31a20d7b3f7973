"""A finding about the change is a warning until it is committed, and no lens repeats that the update fails."""
from pathlib import Path

from editing import DEPLOY, Window, commit, git, soon

DB = "services:\n  db:\n    image: postgres:16\n    volumes: [data:/var/lib/postgresql/data]\nvolumes:\n  data:\n"
for can_pull in True, False:
    commit({"deploy.sh": DEPLOY, "stack.yml": DB})
    Path("stack.yml").write_text(DB.replace("16", "17"))
    window = Window(can_pull=can_pull)
    soon(lambda: "image-major-jump" in window.rules(2), True)
    soon(window.lenses, {})
    commit({})
    window.change_on_disk(".git/logs/HEAD", Path(".git/logs/HEAD").read_text())
    soon(lambda: "image-major-jump" in window.rules(2), False)
    soon(window.lenses, {})
