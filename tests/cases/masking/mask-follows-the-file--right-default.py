"""The old side shows the text and the harmless defaults of its commit, but not a default that is a password, or another value."""
from mocks import Engine, run
from past import HOUR, JOB, new_repository, release

STACK = """
services:
  site:
    image: example/site:2.4
    environment: {LEVEL: "%s", LOGIN: "ann-%s-north", ROOM: "room-%s-north"}
"""
WRITTEN = STACK % ("${LEVEL:-notice}", "${PW:-hunter2}", "${ROOM:-cellar}")
new_repository()
release(WRITTEN, ago=80 * HOUR)
release(WRITTEN.replace("north", "south").replace("notice", "critical"))
Engine().deploy(STACK % ("notice", "hunter2", "4711"))
for form in ("human", "json"):
    run(f"{JOB} --format {form}").says("notice").says(r"room-\*\*\*").hides("hunter2", "4711")
