"""Without the running commit, any word that a command loses can be a token. Only the names of options are shown."""

import shutil

from mocks import Engine, run
from past import enter_shallow_clone, new_repository, release

STACK = """
services:
  agent:
    image: example/agent:1.4
    command: [enroll, --verbose, --zone=harbour, "${JOIN_TOKEN}"]
    labels: {hook: "/in/${HOOK_SECRET}/first"}
"""
LIVE = "diff --live --images=false shop -v"
SECRETS = ("pebblewarbler", "heronbrook")

new_repository()
release(STACK)
release(STACK.replace(', --verbose, --zone=harbour, "${JOIN_TOKEN}"', "").replace("first", "second"))
engine = Engine()
engine.deploy(STACK.replace("${JOIN_TOKEN}", SECRETS[0]).replace("${HOOK_SECRET}", SECRETS[1]))
run(LIVE).says("--zone=harbour").says("/first").hides(*SECRETS)
# Scaling by hand doesn't change where the text comes from.
engine.service("shop_agent")["Spec"]["Mode"]["Replicated"]["Replicas"] = 2
run(LIVE).says("--zone=harbour").hides(*SECRETS)

enter_shallow_clone()
run(LIVE).says("--verbose,? --zone=").hides("harbour", *SECRETS)
shutil.rmtree(".git")
run(LIVE).says("--verbose,? --zone=").hides("harbour", *SECRETS)
