"""The job of a real revert passes, and is not called stale."""
from mocks import run
from past import HOUR, JOB, SITE, WITH_STATUS, check_out, new_repository, release, run_releases

new_repository()
good, bad, revert = release(SITE, 6 * HOUR), release(WITH_STATUS, 5 * HOUR), release(SITE, HOUR)
run_releases(good, bad)
check_out(revert)
run(JOB, TAG=revert).exits(0).says("undoes the last one").lacks("newer")
