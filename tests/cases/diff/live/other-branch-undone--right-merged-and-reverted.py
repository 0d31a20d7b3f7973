"""The branch that runs was merged, squashed or amended, and then reverted on `main`. The job passes."""
from mocks import run
from past import HOUR, JOB, SITE, WITH_STATUS, git, new_repository, release, run_releases

for merge in (["--no-ff", "-m", "merge"], ["--squash"], None):
    new_repository()
    base = release(SITE, 50 * HOUR)
    git("checkout", "-q", "-b", "hotfix")
    fix = release(WITH_STATUS, 4 * HOUR)
    git("checkout", "-q", "main")
    if merge:
        git("merge", "-q", *merge, "hotfix", ago=2 * HOUR)
        release(WITH_STATUS, 2 * HOUR)
    else:
        git("branch", "-q", "-D", "hotfix")
    revert = release(SITE)
    run_releases(base, fix)
    run(JOB if merge else f"{JOB} --ignore manual-change-overwritten", TAG=revert).exits(0).says("site").lacks("another branch")
