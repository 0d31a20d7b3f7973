"""A saved change notices that a hidden value was replaced by another of the same length, and agrees between clones."""
import hashlib
import os
from pathlib import Path

from mocks import Engine, expect, run
from past import enter_shallow_clone, new_repository, release

STACK = """
services:
  agent:
    image: example/agent:1.4
    command: [enroll, %s, "${WORD}"]
    environment: {DB_PASSWORD: "${DB_PASSWORD}"}
"""
VALUES = {"WORD": "southwest", "DB_PASSWORD": "autumn2024"}
SAVED = Path.home() / "saved.json"
CHECK = f"diff --live --images=false shop --check {SAVED}"

new_repository()
release(STACK % "slowly")
Engine().deploy((STACK % "slowly").replace("${WORD}", "eastward").replace("${DB_PASSWORD}", "spring2023"))
release(STACK % "quickly")
full = Path.cwd()
enter_shallow_clone()
shallow = Path.cwd()

for saving, checking in ((full, shallow), (shallow, full)):
    os.chdir(saving)
    run(f"diff --live --images=false shop -o {SAVED}", **VALUES).exits(0).says("quickly")
    hidden = [*VALUES.values(), *(hashlib.sha256(it.encode()).hexdigest() for it in VALUES.values())]
    expect(not any(it in SAVED.read_text() for it in hidden), "the file has a private value or its plain hash")
    os.chdir(checking)
    run(CHECK, **VALUES).exits(0).says("agent")
    run(CHECK, **VALUES | {"WORD": "northeast"}).exits(1).says("a hidden value has changed")
    run(CHECK, **VALUES | {"DB_PASSWORD": "winter2024"}).exits(1).says("a hidden value has changed")
