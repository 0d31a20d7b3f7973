"""A hotfix takes a bad host back. A release of main, which still has it, is no revert."""
from mocks import run
from past import HOUR, JOB, SITE, check_out, git, new_repository, release, run_releases

TYPO = SITE.replace("shop.example", "shpo.example")

new_repository()
good, bad = release(SITE, 500 * HOUR), release(TYPO, 5 * HOUR)
git("checkout", "-q", "-b", "hotfix")
fix = release(SITE, 4 * HOUR)
git("checkout", "-q", "main")
code = release(TYPO)
run_releases(bad, fix)
check_out(code)
run(JOB, TAG=code).exits(1).says(f"{fix} of another branch").lacks("undoes")
