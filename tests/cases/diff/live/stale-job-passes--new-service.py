"""The job of an older commit lacks a service that a later one added. The report says that the swarm is newer, unless the service was removed on purpose."""

from mocks import run
from past import HOUR, JOB, check_out, deploy_in_turn, git, new_repository, release

SITE = """
services:
  site:
    image: example/site:1.4
"""
WITH_WORKER = SITE + """\
  worker:
    image: example/worker:1.4
"""

new_repository()
older, newer = release(SITE, 5 * HOUR), release(WITH_WORKER, 4 * HOUR)
deploy_in_turn(SITE, WITH_WORKER)
check_out(older)
for options in ("", "--prune"):
    run(f"{JOB} {options}").says(f"the swarm runs the newer commit {newer} in `worker`")

git("reset", "-q", "--hard", newer)
removal = release(SITE, 2 * HOUR)
run(f"{JOB} --prune").says("worker").lacks("newer")
# A branch that would bring the service back has not been deployed.
git("update-ref", "refs/remotes/origin/undo", release(WITH_WORKER, HOUR))
git("reset", "-q", "--hard", removal)
run(f"{JOB} --prune").says("worker").lacks("newer")
