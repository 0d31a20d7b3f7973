"""The message of a required variable is no part of the host that it gives."""
from mocks import Engine, run
from past import HOUR, release
from private_env import LIVE, with_ignored_env

STACK = """services:
  site:
    image: example/site:1.4
    deploy:
      labels:
        caddy: "%s"
        caddy.reverse_proxy: "{{upstreams 80}}"
"""
Engine().deploy(STACK % "orchard.example.org")
with_ignored_env("DOMAIN=teasel.example.org\n")
release(STACK % "${DOMAIN:?Variable not set}", ago=80 * HOUR)
run(LIVE).says(r"teasel\.example\.org")
