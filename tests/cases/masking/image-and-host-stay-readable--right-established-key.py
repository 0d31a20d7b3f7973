"""A tag whose variable sounds secret, and a host that looks generated, stay hidden however long they have been there."""
from mocks import Engine, run
from past import HOUR, release
from private_env import LIVE, SITE, with_ignored_env

Engine().deploy(SITE % ("1.4", "www.example.org"))
with_ignored_env("BUILD_KEY=walnut-harbor\nDOMAIN=hb4ns8dy3wfju6ea.example.org\n")
release(SITE % ("${BUILD_KEY}", "${DOMAIN}"), ago=80 * HOUR)
run(LIVE).says(r"\$\{BUILD_KEY\}").says(r"\$\{DOMAIN\}").hides("walnut", "hb4ns8dy3")
