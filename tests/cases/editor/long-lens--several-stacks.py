"""A long lens is shortened, and the hover has its full text."""
from pathlib import Path

from editing import WEB, Window, commit

names = ["production-europe", "production-america", "production-asia"]
stack = WEB + "    deploy:\n      replicas: ${COUNT}\n"
commit({"stack.yml": stack, "deploy.sh": "".join(
    f"COUNT={count} docker stack deploy -c stack.yml {name}\n" for count, name in enumerate(names, 2))})
Path("stack.yml").write_text(stack.replace("1.4", "1.5"))

window = Window()
[lens] = window.lenses().values()
assert len(lens) <= 100 and lens.endswith("…"), lens
hover = window.about("hover", position=window.at("web:\n"))["contents"]["value"]
assert all(name in hover for name in names), hover
