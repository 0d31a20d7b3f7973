"""An old job would start a service under its old name, beside the renamed one. It stops, and no help removes either."""
from mocks import run
from past import HOUR, JOB, check_out, new_repository, release, run_releases

STACK = "services:\n  %s:\n    image: example/mailer:${TAG}\n"

new_repository()
older, newer = release(STACK % "mail", 5 * HOUR), release(STACK % "mailer", 4 * HOUR)
run_releases(older, newer)
check_out(older)
run(JOB, TAG=older).exits(1).says("will keep running next to `shop_mail`").lacks("service rm|--prune|was removed")
