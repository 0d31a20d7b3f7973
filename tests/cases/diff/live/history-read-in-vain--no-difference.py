"""If the swarm runs the files, no commit is opened, even to try the fix of a password. Otherwise each is opened once."""

import re

from mocks import Engine, expect, run
from past import new_repository, release

STACK = """
services:
  db:
    image: postgres:16.4
    command: [postgres, -c, "key=${SSL_TOKEN}", -c, max_connections=50]
    environment: {POSTGRES_PASSWORD: Rt5kQp93WxNd}
"""


def opened(command: str) -> list[str]:
    report = run(f"{command} --live --images=false shop", SWARM_PLAN_LOG="debug", SSL_TOKEN="").says("discovery")
    return re.findall(r"opening commit (\w+)", report.stderr)


new_repository()
release(STACK)
Engine().deploy(STACK.replace("${SSL_TOKEN}", ""))
expect(not opened("check") + opened("diff"), "the history is read although nothing differs")

release(STACK.replace("=50", "=80"))
commits = opened("diff")
expect(len(commits) == len(set(commits)) == 2, f"opens {commits}")
