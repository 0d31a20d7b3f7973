"""The manual tells people to edit an exported file. A second export must not destroy those edits, which Git doesn't have yet."""
from pathlib import Path

from mocks import Engine, attempt, expect, run

Engine().deploy("""
services:
  web:
    image: example/web:1.4
""")
run("export -o stacks").exits(0)
path = Path("stacks/shop.yml")
path.write_text(path.read_text() + "  mailer:\n    image: example/mailer:2.0\n")
attempt("export -o stacks").exits(2).says(r"shop\.yml")
expect("example/mailer:2.0" in path.read_text(), "the second export has removed a service that was added by hand")
