"""A running token stays hidden if its variable was renamed, its service was removed, or only a later commit has it."""

from mocks import Engine, run
from past import git, new_repository, release

TOKEN = "pebblewarbler"
AGENT = 'services:\n  agent:\n    image: example/agent:1.4\n    command: [enroll, %s]\n'
WITH_TOKEN = AGENT % '"${JOIN_TOKEN}"'
HOOK = """\
  hook:
    image: example/hook:1.4
    deploy:
      labels:
        traefik.enable: "true"
        traefik.http.routers.hook.rule: Host(`hook.example.org`) && PathPrefix(`/${JOIN_TOKEN}`)
        traefik.http.services.hook.loadbalancer.server.port: "8080"
"""


def hides_token(running: str, shown: str, options: str = "", **variables: str) -> None:
    Engine().deploy(running.replace("${JOIN_TOKEN}", TOKEN))
    for form in ("shop -v", "shop --format json", "--format html"):
        run(f"diff --live --images=false {form} {options}", **variables).says(shown).hides(TOKEN)


# Both commits match, and only the first says that the word is a secret.
new_repository()
release(WITH_TOKEN)
release(AGENT % '"${INVITE}"')
hides_token(WITH_TOKEN, "agent")
hides_token(WITH_TOKEN, "enroll", INVITE="north")

new_repository()
release(AGENT % "now" + HOOK)
release(AGENT % "now")
hides_token(AGENT % "now" + HOOK, "hook", "--prune")

new_repository()
older = release(AGENT % "now")
release(WITH_TOKEN)
git("checkout", "-q", older)
hides_token(WITH_TOKEN, "agent")

# The same, although the commit of the job, or an earlier one, matches with a variable that is no secret.
for last in ('"${INVITE}"', "now"):
    new_repository()
    release(AGENT % '"${INVITE}"')
    older = release(AGENT % last)
    release(WITH_TOKEN)
    git("checkout", "-q", older)
    hides_token(WITH_TOKEN, "agent")

# A later commit doesn't hide what it has in plain text.
new_repository()
older = release(AGENT % "now")
release(AGENT % '"${JOIN_TOKEN}", later')
release(AGENT % "north")
git("checkout", "-q", older)
hides_token(AGENT % "north", "north")

# The commit has the token in plain text, but today's files have a secret in that place.
new_repository()
release(AGENT % f"--level, debug, --key, {TOKEN}")
release(AGENT % '--level, info, --key, "${JOIN_TOKEN}"')
hides_token(AGENT % f"--level, debug, --key, {TOKEN}", "debug")
