"""`remove` keeps the layout of the settings and the comments of other entries, and only prints with `--dry-run`."""
from pathlib import Path

from mocks import commit, expect, put, run

for name in ("blog", "shop", "wiki"):
    put(f"{name}.yml", "services: {web: {image: 'example/web:1.4'}}\n")
commit()

BLOG = '[[stacks]]\nname = "blog"\nfiles = ["blog.yml"]\n'
SHOP = '# By hand\n[[stacks]]\nname = "shop"\nfiles = ["shop.yml"]\n\n[stacks.variables]\nTAG = "1"\n'
WIKI = '# The wiki\n[[stacks]]\nname = "wiki"\nfiles = ["wiki.yml"]\n'
INLINE = {name: f'{{name = "{name}", files = ["{name}.yml"]}}' for name in ("blog", "shop", "wiki")}
FORMS = [
    (f"# Ours\n\n{SHOP}\n{WIKI}", f"# Ours\n\n{WIKI}"),
    (f"{BLOG}\n{SHOP}\n{WIKI}", f"{BLOG}\n{WIKI}"),
    (f"{BLOG}\n{SHOP}\n# The end\n", f"{BLOG}\n# The end\n"),
    (f"{BLOG}\n{SHOP}".replace("\n", "\r\n"), BLOG.replace("\n", "\r\n")),
    ("stacks = [{shop}, {wiki}]\n".format(**INLINE), "stacks = [{wiki}]\n".format(**INLINE)),
    ("stacks = [\n  {blog}, # Old\n  {shop}, # New\n]\n".format(**INLINE), "stacks = [\n  {blog}, # Old\n]\n".format(**INLINE)),
]
settings = Path("swarm-plan.toml")
for before, after in FORMS:
    settings.write_bytes(before.encode())
    run("remove shop --dry-run").exits(0).says("Would remove.*shop.yml")
    expect(settings.read_bytes() == before.encode(), "`--dry-run` has changed the settings")
    removal = run("remove shop").exits(0).says("shop.yml")
    if "TAG" in before:
        removal.says('By hand.*TAG = "1"')
    expect(settings.read_bytes() == after.encode(), f"the settings are now {settings.read_bytes()}")
