"""An old job can roll back the images, unless the settings raise the level of the rule."""
from mocks import put, run
from past import HOUR, JOB, SITE, check_out, new_repository, release, run_releases

new_repository()
older, newer = release(SITE, 5 * HOUR), release(SITE, 4 * HOUR)
run_releases(older, newer)
check_out(older)
run(JOB, TAG=older).exits(0).says(f"newer commit {newer}").says("do nothing").says("newest commit").says("revert")
put("swarm-plan.toml", '[rules]\nswarm-runs-newer-commit = "warning"\n')
run(JOB, TAG=older).exits(1).says(f"newer commit {newer}")
