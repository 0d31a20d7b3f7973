"""If Git refuses the checkout, nothing is a revert, and the report has the cure. A harmless release still passes."""
from mocks import run
from past import HOUR, JOB, SITE, WITH_STATUS, check_out, new_repository, release, run_releases

new_repository()
older, newer = release(SITE, 6 * HOUR), release(WITH_STATUS, 5 * HOUR)
run_releases(older, older)
run(JOB, TAG=newer, GIT_TEST_ASSUME_DIFFERENT_OWNER="1").exits(0).says("status.example.org")
run_releases(older, newer)
check_out(older)
run(JOB, TAG=older, GIT_TEST_ASSUME_DIFFERENT_OWNER="1").exits(1).says("Not checked.*safe.directory").lacks("undoes")
run(JOB, TAG=older, PATH="/nonexistent").exits(1).says("Not checked.*cannot run git")
