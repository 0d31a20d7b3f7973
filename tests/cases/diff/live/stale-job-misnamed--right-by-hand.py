"""The swarm runs the newest commit with a setting that no commit has. That is a change by hand."""
from mocks import run
from past import HOUR, JOB, SITE, check_out, deploy_in_turn, new_repository, release

new_repository()
newest = release(SITE, 5 * HOUR)
running = SITE.replace("${TAG}", newest)
deploy_in_turn(running, running + "    environment: {SEARCH: fuzzy}\n")
check_out(newest)
run(JOB, TAG=newest).exits(1).says("manual change").lacks("newer")
