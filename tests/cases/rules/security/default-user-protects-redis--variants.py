"""Rules for the user `default` make Redis ask for a password, unless they end in `on` and `nopass`. Tried with Redis 8.8."""
from variants import findings_of

STACK = """
services:
  cache:
    image: redis:8.8
    command: redis-server --user RULES --appendonly yes
    ports: ["6379:6379"]
"""


def is_open(rules: str) -> bool:
    return bool(findings_of("database-without-password", STACK, "RULES", rules))


HASH = "'#" + "5e" * 32 + "'"
for rules in (f"default on {HASH} +@all", "default on '>word' +@all", "default off", "default on nopass '>word' +@all"):
    assert not is_open(rules), rules
for rules in ("default on nopass +@all", f"shop on {HASH} +@all"):
    assert is_open(rules), rules
