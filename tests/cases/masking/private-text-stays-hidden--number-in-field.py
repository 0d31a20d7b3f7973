"""A number from an ignored `.env` is private on both sides of a row. The old path of a mount keeps the words that it shares."""
from mocks import Engine, run
from past import HOUR, release
from private_env import LIVE, with_ignored_env

STACK = """
services:
  web:
    image: example/web:1.4
    environment: {%s: "%s"}
    labels: {door: "%s"}
    volumes: ["%s:/share"]
"""
Engine().deploy(STACK % ("DOOR", "73915", "1", "/srv/damson"))
with_ignored_env("DOOR=73915\nSHARE=/srv/teasel\n")
release(STACK % ("DOOR", "${DOOR}", "1", "${SHARE}"), ago=80 * HOUR)
release(STACK % ("GATE", "${DOOR}", "${DOOR}", "${SHARE}"))
for form in ("human", "json"):
    run(f"{LIVE} --format {form}").says("GATE").says("/srv/damson").hides("73915", "teasel")
