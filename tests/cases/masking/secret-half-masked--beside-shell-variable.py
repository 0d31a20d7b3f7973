"""A committed password stays hidden, with its length, if a variable from the shell completes it."""
from mocks import Engine, run
from past import new_repository, release

STACK = "services:\n  cache:\n    image: redis:7.4\n    command: [redis-cli, -a, %s]\n"

new_repository()
release(STACK % "x")
Engine().deploy(STACK % "x")
release(STACK % '"hunter22${STAGE}"')
for command in ("diff --live --images=false shop -v", "diff --git HEAD~1 --format json"):
    run(command, STAGE="westward").says("redis-cli").hides("hunter22").lacks(r"\*{4}.\$")
