"""A retired secret returns. Its number only happens to equal the tag of the image."""
from mocks import run
from past import HOUR, JOB, check_out, new_repository, release, run_releases

new_repository()
STACK = "services:\n  worker:\n    image: example/worker:%s\n    secrets: [token]\nsecrets:\n  token: {external: true, name: token_v%s}\n"
older, newer = release(STACK % (1, 1), 6 * HOUR), release(STACK % (2, 2), 5 * HOUR)
run_releases(older, newer)
check_out(older)
run(JOB).exits(1).says("`token_v1` will return")
