"""The limit has cut the search of the branches, so nobody is blamed."""
from mocks import run
from past import HOUR, JOB, SITE, WITH_STATUS, git, new_repository, release, run_releases

new_repository()
good = release(SITE.replace("${TAG}", "1.4"), 500 * HOUR)
git("checkout", "-q", "-b", "hotfix")
fix = release(WITH_STATUS.replace("${TAG}", "1.4"), 4 * HOUR)
for number in range(31):
    git("checkout", "-q", "-b", f"bot-{number}", "main")
    release(SITE.replace("${TAG}", f"2.{number}"), HOUR)
git("checkout", "-q", "main")
release(SITE.replace("${TAG}", "1.4"))
run_releases(good, fix)
run(JOB).lacks("manual change")
