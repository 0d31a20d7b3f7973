"""Without Git, `actions/checkout` unpacks an archive. Its files can be old, so nothing is a revert, and the report has the cure."""
import shutil
from pathlib import Path

from mocks import run
from past import HOUR, JOB, SITE, WITH_STATUS, check_out, new_repository, release, run_releases

new_repository()
older, newer = release(SITE, 6 * HOUR), release(WITH_STATUS, 5 * HOUR)
run_releases(older, newer)
check_out(older)
shutil.rmtree(".git")
run(JOB, TAG=older, GITHUB_WORKSPACE=str(Path.cwd())).exits(1).says("Not checked.*install Git").lacks("undoes")

# Outside a job, someone has just edited these files.
run(JOB, TAG=older).exits(0).says("undoes").lacks("install Git")
