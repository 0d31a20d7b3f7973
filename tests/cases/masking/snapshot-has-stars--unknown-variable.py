"""A snapshot has salted hashes of generated text. It compares without the deploy's variables, and still shows an edit."""
from pathlib import Path

from mocks import Engine, expect, put, run
from past import new_repository, release

STACK = """
services:
  hook:
    image: example/hook:1.4
    command: [serve, "--key=live-${WORD}", "https://${PEER}/in/Zq81LmXw04TbVc77"]
"""
SAVED = Path.home() / "swarm.json"
DIFF = f"diff --snapshot {SAVED} shop --format json"
VALUES = {"WORD": "Rt5kQp93xVb7LmZ2", "PEER": "relay.example.org"}

new_repository()
release(STACK)
Engine().deploy(STACK.replace("${WORD}", VALUES["WORD"]).replace("${PEER}", VALUES["PEER"]))
first = run("snapshot").says("snapshot/2").hides("Rt5kQp93", "Zq81LmXw").stdout
run(f"snapshot -o {SAVED}").exits(0)
expect(first != SAVED.read_text(), "two snapshots have the same salt")
expect(SAVED.stat().st_mode & 0o777 == 0o600, "others can read the snapshot")

for variables, expected in ((VALUES, "none"), ({}, "unknown")):
    found = run(DIFF, **variables).hides("sha256:").outcomes["shop_hook"]
    expect(found == expected, f"the outcome is {found}, not {expected}")

put("stack.yml", STACK.replace("Zq81", "Hs24"))
for variables in (VALUES, {}):
    found = run(DIFF, **variables).hides("sha256:").outcomes["shop_hook"]
    expect(found == "restart", f"an edited key gives {found}")
