"""Another stack would get the secret too. The actions say so: as disabled ones, or else in their titles."""
import os
import sys
from contextlib import closing
from pathlib import Path

from acting import ActingEditor
from editing import DEPLOY, Window, commit

PASSWORD = "Rv6-dWq41ZpK"
commit({
    "deploy.sh": DEPLOY + DEPLOY.replace("shop", "trial"),
    "stack.yml": f"services:\n  db:\n    image: postgres:17\n    environment:\n      POSTGRES_PASSWORD: {PASSWORD}\n",
})

with closing(ActingEditor(sys.argv[1], Path.cwd(), dict(os.environ), can_pull=True)) as editor:
    editor.open("stack.yml")
    for kind in "quickfix", "refactor":
        [action] = [it for it in editor.actions("stack.yml", PASSWORD, [kind]) if not it["title"].startswith("Ignore")]
        assert "would get the secret" in action["disabled"]["reason"] and not editor.choose(action), action

assert any("not possible: the stack" in it for it in Window().actions(PASSWORD))
