"""An image that is pinned to an old commit doesn't hide that the revert runs."""
from mocks import run
from past import HOUR, JOB, SITE, check_out, deploy_in_turn, new_repository, release

TYPO = SITE.replace("shop.example", "shpo.example")

new_repository()
API = "  api:\n    image: example/api:${API_TAG}\n"
good, typo = (it.replace("${TAG}", "1.4") + API for it in (SITE, TYPO))
base, bad, revert = release(good, 500 * HOUR), release(typo, 5 * HOUR), release(good, 4 * HOUR)
deploy_in_turn(typo.replace("${API_TAG}", base), good.replace("${API_TAG}", base))
check_out(bad)
run(JOB, API_TAG=base).exits(1).says(f"newer commit {revert}").lacks("undoes")
