"""A stash is no newer commit."""
from mocks import put, run
from past import HOUR, JOB, SITE, deploy_in_turn, git, new_repository, release

TYPO = SITE.replace("shop.example", "shpo.example")

new_repository()
good, typo = (it.replace("${TAG}", "1.4") for it in (SITE, TYPO))
release(good, 600)
deploy_in_turn(good, typo, HOUR)
put("stack.yml", typo)
git("stash")
run(JOB).lacks("newer commit")
