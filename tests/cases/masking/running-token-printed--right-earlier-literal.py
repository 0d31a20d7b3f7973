"""A commit replaces plain text with a variable. The running text is shown, because an earlier commit has it."""
from mocks import Engine, put, run
from past import enter_shallow_clone, new_repository, release

STACK = "services:\n  bot:\n    image: example/bot:1.4\n    command: [serve, %s]\n"
DIFF = "diff --live --images=false shop -v"

new_repository()
release(STACK % "/callbacks")
Engine().deploy(STACK % "/callbacks")
release(STACK % '"${PREFIX}"')
run(DIFF).says("/callbacks")
run(DIFF, PREFIX="/events").says("/callbacks").says(r"\$\{PREFIX\}").hides("events")
run(DIFF + " --format json", PREFIX="/events").says(r'"/\*\*\*"').hides("events")
enter_shallow_clone()
run(DIFF, PREFIX="/events").says(r"/\*\*\*").hides("callbacks", "events")

# The same holds for the values of a tracked env file, even if the shell has loaded it.
new_repository()
put("deploy.sh", "set -a\n. ./prod.env\ndocker stack deploy -c stack.yml shop\n")
for value in ("/callbacks", "/events"):
    put("prod.env", f"PREFIX={value}\n")
    release(STACK % '"${PREFIX}"')
run(DIFF, PREFIX="/events").says("/callbacks").says("/events")
