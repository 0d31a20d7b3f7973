"""A release of `main` over a running hotfix is no revert, and nobody has changed anything by hand."""
from mocks import run
from past import HOUR, JOB, SITE, WITH_STATUS, check_out, git, new_repository, release, run_releases

for tag in ("${TAG}", "1.4"):
    new_repository()
    base = release(SITE.replace("${TAG}", tag), 50 * HOUR)
    git("checkout", "-q", "-b", "hotfix")
    fix = release(WITH_STATUS.replace("${TAG}", tag), 4 * HOUR)
    git("checkout", "-q", "main")
    code = release(SITE.replace("${TAG}", tag))
    run_releases(base, fix)
    check_out(code)
    run(JOB, TAG=code).exits(1).says("status.example.org will").says(f"{fix} of another branch").lacks("manual|by hand")
