"""A stale job stops if a retired Docker secret would return. A new commit can return to it."""
from mocks import run
from past import HOUR, JOB, check_out, git, new_repository, release, run_releases

STACK = """services:
  worker:
    image: example/worker:${TAG}
    secrets: [token]
secrets:
  token: {external: true, name: "token_%s"}
"""

new_repository()
older, newer, revert = release(STACK % "v1", 5 * HOUR), release(STACK % "v2", 4 * HOUR), release(STACK % "v1")
run_releases(older, newer)
run(JOB, TAG=revert).exits(0).says("token_v1")
check_out(older)
run(JOB, TAG=older).exits(1).says("earlier secret `token_v1` will return")

# Without the newer commit, the update also looks like a change by hand.
git("reflog", "expire", "--expire=all", "--all")
git("gc", "-q", "--prune=now")
run(JOB, TAG=older).exits(1).says("earlier secret `token_v1` will return").lacks(f"commit {newer}")
