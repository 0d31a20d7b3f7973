"""Nobody has removed a service that a newer commit has added, so no help removes it. A service that a commit removes gets that help."""
from mocks import run
from past import HOUR, JOB, SITE, check_out, new_repository, release, run_releases

new_repository()
older = release(SITE, 5 * HOUR)
newer = release(SITE + "  mailer:\n    image: example/mailer:${TAG}\n", 4 * HOUR)
removal = release(SITE)
run_releases(older, newer)
run(JOB, TAG=removal).exits(1).says("docker service rm shop_mailer")
check_out(older)
run(JOB, TAG=older).says(f"newer commit {newer} in `mailer`").lacks("service rm|--prune|was removed")
