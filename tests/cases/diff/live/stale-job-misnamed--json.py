"""The JSON report has the finding of a stale job."""
from mocks import run
from past import HOUR, JOB, SITE, check_out, new_repository, release, run_releases

new_repository()
older, newer = release(SITE, 5 * HOUR), release(SITE, 4 * HOUR)
run_releases(older, newer)
check_out(older)
run(JOB + " --format json", TAG=older).exits(0).says("swarm-runs-newer-commit")
