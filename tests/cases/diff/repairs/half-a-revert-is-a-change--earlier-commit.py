"""This morning's commit added a host and a setting, and two releases followed. Only a whole revert excuses the loss of that host."""
from mocks import run
from past import HOUR, JOB, SITE, WITH_STATUS, new_repository, release, run_releases


def with_variables(stack: str, variables: str) -> str:
    return stack.replace("    deploy:", f"    environment: {{{variables}}}\n    deploy:")


def job_after(*stacks: str):
    """Deploys all but the last of some versions during the last hours, and runs the job of the last one."""
    new_repository()
    release(with_variables(SITE, "THEME: plain"), 80 * HOUR)
    commits = [release(it, (7 - at) * HOUR) for at, it in enumerate(stacks[:-1])]
    run_releases(*commits[-2:], ago=HOUR)
    return run(JOB, TAG=release(stacks[-1]))


SALE = with_variables(WITH_STATUS, "THEME: plain, SALE: open")
job_after(SALE, SALE, with_variables(SITE, "THEME: plain, SALE: open")).exits(1).says("route-removed")
job_after(SALE, SALE, with_variables(SITE, "THEME: plain")).exits(0).verdict("✓").says("- route: status.example.org")

# A later commit stays, as after `git revert`.
DARK = SALE.replace("plain", "dark")
job_after(SALE, DARK, DARK, with_variables(SITE, "THEME: dark")).exits(0).verdict("✓").says("- route: status.example.org")

# The URL that the commit took away comes back.
FIXED = with_variables(SITE, "THEME: plain, SALE: open")
TYPO = FIXED.replace("shop.example", "shpo.example")
job_after(TYPO, TYPO, FIXED).exits(0).verdict("✓").says("- route: shpo.example.org")
