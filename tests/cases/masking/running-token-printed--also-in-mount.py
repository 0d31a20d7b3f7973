"""A generated argument stays hidden in a shallow clone, even if the path of a mount has it too."""
from mocks import Engine, run
from past import enter_shallow_clone, new_repository, release

TOKEN = "Rt5kQp93xVb7LmZ2"
BASE = "services:\n  files:\n    image: example/files:1.4\n"
STACK = BASE + "    command: serve --path /${SHARE_TOKEN}\n    volumes: ['/srv/share:/www/${SHARE_TOKEN}']\n"

new_repository()
release(STACK)
Engine().deploy(STACK.replace("${SHARE_TOKEN}", TOKEN))
release(BASE + "    command: serve\n")
enter_shallow_clone()
for variables in ({}, {"SHARE_TOKEN": TOKEN}):
    for form in ("human", "json", "markdown", "html"):
        run(f"diff --live --images=false shop -v --format {form}", **variables).says("serve").hides(TOKEN)
