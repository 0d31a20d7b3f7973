"""A revert passes after the bad job ran twice, or after another release. A host that has been served for a month is no typo."""
from mocks import run
from past import HOUR, JOB, SITE, check_out, deploy_in_turn, git, new_repository, release

for hours, has_release, code in [(1, False, 0), (1, True, 0), (720, False, 1)]:
    for stack in (SITE, SITE.replace("shop.example.org", "shop.${DOMAIN}")):
        new_repository()
        good = release(stack, 800 * HOUR)
        bad = release(stack.replace("shop.", "shpo."), hours * HOUR)
        last = release(stack.replace("shop.", "shpo.") + "    stop_signal: SIGINT\n", HOUR - 60) if has_release else bad
        revert = release(stack)
        versions = [git("show", f"{it}:stack.yml").replace("${TAG}", it).replace("${DOMAIN}", "example.org") for it in (bad, last)]
        deploy_in_turn(versions[0], versions[1], HOUR / 2)
        check_out(revert)
        run(JOB, TAG=revert, DOMAIN="example.org").exits(code).says("undoes" if code == 0 else "shpo.example.org will")
