"""However a loop exports the lines of the ignored .env, no report says that the defaults are sent."""
from mocks import Engine, commit, put, run

STACK = "services: {api: {image: 'example/api:1.4', environment: {SENDER: '${SENDER:-nobody}'}}}\n"
LOOPS = [
    'while read -r line; do export "$line"; done < .env',
    'set -a; while read -r line; do eval "$line"; done < .env',
    "while IFS== read -r key value; do export $key=\"$value\"; done < <(grep -v '^#' .env)",
    'while IFS== read -r key value; do declare -x "$key=$value"; done < .env',
]
put(".gitignore", ".env\n")
put(".env", "SENDER=walnut\n")
put("stack.yml", STACK)
Engine().deploy(STACK.replace("${SENDER:-nobody}", "walnut"))
for loop in LOOPS:
    put("deploy.sh", f"#!/bin/bash\n{loop}\ndocker stack deploy -c stack.yml shop\n")
    commit()
    run("check").lacks("dotenv-not-loaded")
    run("diff --live --images=false shop").exits(0).lacks("dotenv-not-loaded|→ nobody")
