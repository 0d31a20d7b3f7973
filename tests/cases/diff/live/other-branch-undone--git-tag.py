"""The running hotfix has a Git tag, and its branch is deleted."""
from mocks import run
from past import HOUR, JOB, SITE, WITH_STATUS, git, new_repository, release, run_releases

new_repository()
base = release(SITE, 500 * HOUR)
git("checkout", "-q", "-b", "hotfix")
fix = release(WITH_STATUS, 4 * HOUR)
git("tag", "v1.0.1")
git("checkout", "-q", "main")
git("branch", "-q", "-D", "hotfix")
code = release(SITE)
for earlier in (base, fix):
    run_releases(earlier, fix)
    run(JOB, TAG=code).exits(1).says("status.example.org will").lacks("undoes|manual")
