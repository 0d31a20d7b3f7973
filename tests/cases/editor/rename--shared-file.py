"""A rename reaches every environment. One `name:` cannot keep the volumes of two stacks."""
from pathlib import Path

from editing import WEB, Window, commit

USE = "services:\n  web:\n    networks: [old]\n"
commit({"stack.yml": WEB + "    volumes: [data:/srv]\nnetworks:\n  old:\nvolumes:\n  data:\n", "a.yml": USE, "b.yml": USE,
        "deploy.sh": "for it in a b; do docker stack deploy -c stack.yml -c $it.yml $it; done\n"})
assert Window("a.yml").rename("old", "new") == Path("b.yml").read_text() == USE.replace("old", "new")
assert "first set `name:`" in Window().rename("data", "files")
