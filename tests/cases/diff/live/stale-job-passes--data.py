"""The job of an older commit would return a database to its earlier volume. Unlike a revert, that stops the job."""

from mocks import run
from past import HOUR, JOB, deploy_in_turn, git, new_repository, release

FIRST = """
services:
  db:
    image: postgres:16.4
    environment: {POSTGRES_HOST_AUTH_METHOD: trust}
    volumes: ["first:/var/lib/postgresql/data"]
    deploy: {placement: {constraints: [node.hostname == alder]}}
volumes: {first: {}}
"""
SECOND = FIRST.replace("first", "second")

new_repository()
older = release(FIRST, 5 * HOUR)
release(SECOND, 4 * HOUR)
deploy_in_turn(FIRST, SECOND)
git("checkout", "-q", older)
run(JOB).exits(1).says("data-left-behind").lacks("manual")

git("checkout", "-q", "main")
release(FIRST)
run(JOB).exits(0).says("undoes the last one")
