"""Nobody has removed a service that a running hotfix has added."""
from mocks import run
from past import HOUR, JOB, SITE, git, new_repository, release, run_releases

new_repository()
base = release(SITE, 50 * HOUR)
git("checkout", "-q", "-b", "hotfix")
fix = release(SITE + "  mailer:\n    image: example/mailer:${TAG}\n", 4 * HOUR)
git("checkout", "-q", "main")
code = release(SITE)
run_releases(base, fix)
run(JOB, TAG=code).says("another branch").lacks("was removed|service rm")
