"""`snapshot -o nodes.yml` is a slip for `nodes export`, which refuses to replace that file. The zones that were written by hand survive here too."""
from pathlib import Path

from mocks import Engine, attempt, expect, put

Engine()
put("nodes.yml", """
nodes:
  alder: {role: manager, zone: cellar}
  birch: {zone: attic}
""")
answer = attempt("snapshot -o nodes.yml")
expect("cellar" in Path("nodes.yml").read_text(), "the snapshot has replaced the inventory")
answer.exits(2).says(r"nodes\.yml")
