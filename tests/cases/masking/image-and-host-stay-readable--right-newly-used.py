"""A change that puts a variable of an ignored `.env` into a tag or a host gets its name printed, and not its value."""
from mocks import Engine, put, run
from past import HOUR, enter_shallow_clone, release
from private_env import LIVE, SITE, with_ignored_env

VALUES = "TAG=v1.14.2\nDOMAIN=www.example.org\nINVITE=walnut-harbor\nDOOR=maple-meadow\n"
EDITED = SITE % ("${INVITE}", "${DOOR}.example.org")


def check() -> None:
    run(LIVE).says(r"\$\{INVITE\}").says(r"\$\{DOOR\}\.example\.org").hides("walnut", "maple")
    run(f"{LIVE} --format json").says("example/site").hides("walnut", "maple")


Engine().deploy(SITE % ("v1.14.2", "www.example.org"))
with_ignored_env(VALUES)
release(SITE % ("${TAG}", "${DOMAIN}"), ago=80 * HOUR)
put("stack.yml", EDITED)
check()
release(EDITED)
check()
enter_shallow_clone()
put(".env", VALUES)
check()
