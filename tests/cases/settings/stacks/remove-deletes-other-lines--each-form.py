"""`remove` deletes an entry and its description. Settings that are commented out stay, and so does all other text."""
from pathlib import Path

from mocks import commit, expect, put, run

for name in ("blog", "shop"):
    put(f"{name}.yml", "services: {web: {image: 'example/web:1.4'}}\n")
commit()

BLOG = '[[stacks]]\nname = "blog"\nfiles = ["blog.yml"]\n'
SHOP = '[[stacks]]\nname = "shop"\nfiles = ["shop.yml"]\n'
ABOVE = [
    '# nodes = "nodes.yml"\n',
    "#fail-on='warning'  # later\n",
    '# Not yet\n# exclude = [\n#   "old.yml",\n# ]\n',
    '# exclude = ["old.yml",\n#   "older.yml"]\n',
    "# [rules]\n",
    "#:schema swarm-plan.schema.json\n",
    "# To confirm your stacks, correct this list and remove the first `# ` from each line.\n",
    f"{BLOG}# prune = true\n",
]
FORMS = [(f"{above}# By hand\n{SHOP}{BLOG.replace('blog', 'news', 1)}", f"{above}{BLOG.replace('blog', 'news', 1)}") for above in ABOVE]
FORMS += [
    (f'{BLOG}# By hand\n{SHOP}# [[stacks]]\n[stacks.variables]\nTAG = "1"\n', f"{BLOG}# [[stacks]]\n"),
    (f"{BLOG}\n  # By hand\n  {SHOP}\n  # The end\n", f"{BLOG}\n  # The end\n"),
    (
        'stacks = [\n  # {name = "wiki", files = ["wiki.yml"]},\n  # By hand\n  {name = "shop", files = ["shop.yml"]},\n]\n',
        'stacks = [\n  # {name = "wiki", files = ["wiki.yml"]},\n]\n',
    ),
]
settings = Path("swarm-plan.toml")
for before, after in FORMS:
    settings.write_text(before)
    run("remove shop").exits(0).says("By hand.*shop.yml")
    expect(settings.read_text() == after, f"the settings are now {settings.read_text()!r}")
