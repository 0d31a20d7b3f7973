"""The ignored .env has a line with a space, which the stack does not use. The deploy script complains and goes on, so its
release does too."""
from mocks import commit, put
from release_script import running, shell

STACK = 'services:\n  api:\n    image: example/api:1.4\n    environment: {SENDER: "${SENDER:-nobody}"}\n'
put("deploy.sh", """
    #!/bin/bash
    set -a
    source .env
    set +a
    swarm-plan diff --live --images=false --script release.sh -c stack.yml shop && sh release.sh
""")
put(".gitignore", ".env\nrelease.sh\n")
put(".env", "APP_NAME=My Shop\nSENDER=shop\n")
put("stack.yml", STACK.replace("1.4", "1.5"))
commit()
running(STACK.replace("${SENDER:-nobody}", "shop"))
shell("bash deploy.sh").sends(SENDER="shop", image="example/api:1.5").exits(0)
