"""A secret variable is in the key of a label, or supplies a whole label. Its running text is hidden, and other labels are not."""

import shutil

from mocks import Engine, run
from past import new_repository, release

PLAIN = """
services:
  app:
    image: example/app:1.4
    deploy:
      labels:
        - team=checkout
        - backup.nightly
"""
STACK = PLAIN + """\
        - hook.${HOOK_TOKEN}.path=/deploy
        - flag.${FLAG_TOKEN}.on
        - ${AUTH_SECRET}
        - ${BARE_TOKEN}
"""
LIVE = "diff --live --images=false shop -v"
SECRETS = ("pebblewarbler", "reedbunting", "heronbrook", "sedgewren")

new_repository()
# An older commit that has the key with another value doesn't make the running value public.
release(PLAIN + "        - auth.users=nobody\n")
release(STACK)
running = STACK.replace("${HOOK_TOKEN}", SECRETS[0]).replace("${FLAG_TOKEN}", SECRETS[1])
running = running.replace("${BARE_TOKEN}", SECRETS[3])
Engine().deploy(running.replace("${AUTH_SECRET}", f"auth.users={SECRETS[2]}"))
run(LIVE, HOOK_TOKEN="rotated-hook", FLAG_TOKEN="rotated-flag", AUTH_SECRET="auth.users=rotated-user").hides(*SECRETS)

# Any label fits a variable that supplies a whole one, but the commit shows that this one is ordinary.
release(STACK.replace("        - backup.nightly\n", ""))
run(LIVE).says("backup.nightly").hides(*SECRETS)

release(PLAIN.replace("team=checkout", "owner=sales"))
for form in ("human", "json", "markdown", "html"):
    run(f"{LIVE} --format {form}").says("checkout").says("/deploy").hides(*SECRETS)

release(STACK)
shutil.rmtree(".git")
run(LIVE).says("/deploy").hides(*SECRETS)
