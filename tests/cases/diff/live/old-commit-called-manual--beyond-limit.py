"""The swarm runs a commit that is older than those that are searched. Nobody is blamed for that."""
from mocks import Engine, run
from past import JOB, deploy_in_turn, new_repository, release

STACK = "services:\n  web:\n    image: example/web:1.4\n    environment: {LEVEL: '%d'}\n"

new_repository()
for level in range(35):
    release(STACK % level)
Engine().deploy(STACK % 0)
run(JOB).exits(0).says("LEVEL").lacks("manual")
deploy_in_turn(STACK % 34, STACK % 34 + "    user: root\n")
run(JOB).exits(1).says("manual change")
