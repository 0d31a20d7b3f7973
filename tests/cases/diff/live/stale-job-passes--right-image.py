"""A stale job that only takes an image back passes, and says that the swarm is newer. A change by hand keeps its warning."""

from mocks import run
from past import HOUR, JOB, deploy_in_turn, git, new_repository, release

STACK = "services:\n  site:\n    image: example/site:1.4\n    environment: {MODE: fast}\n"

new_repository()
older = release(STACK, 5 * HOUR)
release(STACK.replace("1.4", "1.5"), 4 * HOUR)
git("checkout", "-q", older)
deploy_in_turn(STACK, STACK.replace("1.4", "1.5"))
run(JOB).exits(0).says("the swarm runs the newer commit")

deploy_in_turn(STACK, STACK.replace("fast", "slow"))
run(JOB).exits(1).says("manual-change-overwritten").lacks("newer")
