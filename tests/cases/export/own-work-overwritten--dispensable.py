"""An edited export, or one without a checksum, is replaced only if that loses nothing, or with `--force`."""
from pathlib import Path

from mocks import Engine, attempt, commit, expect, put, run

STACK = """
services:
  web:
    image: example/web:1.4
"""
SHOP = Path("stacks/shop.yml")


def release(tag):
    Engine().deploy(STACK.replace("1.4", tag))


def is_replaced(options=""):
    before = SHOP.read_bytes()
    answer = attempt(f"export -o stacks {options}").exits(0, 2).says(r"shop\.yml")
    expect((SHOP.read_bytes() != before) == (answer.code == 0), "the exit code doesn't say whether the file was replaced")
    return answer.code == 0


def remove_checksum():
    SHOP.write_text("".join(it for it in SHOP.read_text().splitlines(keepends=True) if "Checksum" not in it))


release("1.4")
run("export -o stacks").exits(0)
remove_checksum()
expect(is_replaced(), "an export without a checksum has what the swarm gives")

remove_checksum()
release("1.5")
expect(not is_replaced(), "an export without a checksum might have been edited")
expect(is_replaced("--force"), "--force replaces an export")

SHOP.write_bytes(SHOP.read_bytes().replace(b"\n", b"\r\n"))
release("1.6")
expect(is_replaced(), "other line endings are no edit")

SHOP.write_text(SHOP.read_text() + "# Reviewed\n")
commit()
SHOP.write_text(SHOP.read_text() + "# Twice\n")
expect(not is_replaced(), "Git has only an older edit")
commit()
expect(is_replaced(), "Git has the edit")

put("stacks/shop.yml", STACK)
expect(not is_replaced("--force"), "--force replaces only exports")
SHOP.write_text("")
expect(is_replaced(), "an empty file has nothing to lose")
