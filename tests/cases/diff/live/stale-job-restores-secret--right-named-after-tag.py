"""A secret whose name only follows the tag of the image is not a retired one."""
from mocks import run
from past import HOUR, JOB, check_out, new_repository, release, run_releases

STACK = """services:
  worker:
    image: example/worker:${TAG}
    secrets: [token]
secrets:
  token: {external: true, name: "token_%s"}
"""

new_repository()
older, newer = release(STACK % "${TAG}", 5 * HOUR), release(STACK % "${TAG}", 4 * HOUR)
run_releases(older, newer)
check_out(older)
run(JOB, TAG=older).exits(0).says(f"newer commit {newer}").lacks("will return")
