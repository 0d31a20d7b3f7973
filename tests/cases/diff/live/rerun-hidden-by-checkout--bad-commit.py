"""The job of a bad commit runs again after its revert. The job stops, and names the commit that runs."""
from mocks import run
from past import HOUR, JOB, SITE, check_out, new_repository, release, run_releases

for stack in (SITE, SITE.replace("${TAG}", "1.4")):
    new_repository()
    good = release(stack, 6 * HOUR)
    bad = release(stack.replace("shop.example", "shpo.example"), 5 * HOUR)
    revert = release(stack, 4 * HOUR)
    run_releases(bad, revert)
    check_out(bad)
    run(JOB, TAG=bad).exits(1).says("shop.example.org will no longer").says(f"newer commit {revert}").lacks("undoes")
