"""A secret is named after TAG, and its service has a fixed image."""
from mocks import run
from past import HOUR, JOB, SITE, check_out, new_repository, release, run_releases

new_repository()
STACK = SITE + "  proxy:\n    image: nginx:1.27\n    secrets: [cert]\nsecrets:\n  cert: {external: true, name: 'cert_${TAG}'}\n"
older, newer = release(STACK, 5 * HOUR), release(STACK, 4 * HOUR)
run_releases(older, newer)
check_out(older)
run(JOB, TAG=older).exits(0).lacks("will return")
