"""The job of an older commit runs again, and its clone no longer has the newer commit on a branch. That commit has put a
secret variable in a label, whose value stays out of the log."""
from mocks import Engine, run
from past import git, new_repository, release

STACK = "services:\n  site:\n    image: example/site:1.4\n"
NEWER = STACK + '    deploy: {labels: {partner: "${PARTNER_TOKEN}"}}\n'
TOKEN = "mossy-boulder"

new_repository()
older = release(STACK)
release(NEWER)
git("reset", "-q", "--hard", older)
Engine().deploy(NEWER.replace("${PARTNER_TOKEN}", TOKEN))
for form in ("human", "json", "markdown"):
    run(f"diff --live --images=false shop --format {form}").says("partner").hides(TOKEN)
