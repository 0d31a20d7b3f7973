"""A commit repeats what a running commit has taken back. That is no revert."""
from mocks import run
from past import HOUR, JOB, SITE, check_out, new_repository, release, run_releases

TYPO = SITE.replace("shop.example", "shpo.example")

new_repository()
good, bad, revert, again = (release(it, hours * HOUR) for it, hours in [(SITE, 50), (TYPO, 3), (SITE, 2), (TYPO, 0)])
run_releases(revert, revert, HOUR)
check_out(again)
run(JOB, TAG=again).exits(1).says("shop.example.org will no longer")
