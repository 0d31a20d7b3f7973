"""A lost TAG gets no tick in a shallow clone, even if the previous spec had the default."""
from mocks import run
from past import HOUR, JOB, deploy_in_turn, enter_shallow_clone, new_repository, release

new_repository()
STACK = "services:\n  site:\n    image: example/site:%s\n"
head = release(STACK % "${TAG:-latest}", 4 * HOUR)
deploy_in_turn(STACK % "latest", STACK % head)
enter_shallow_clone()
run(JOB, CI="true").says("`TAG` is not set").verdict("?✗")
