"""The deploy script runs in Bash, where the `$UID` of its ignored env file has a value. In dash, it is empty. The steps send
the value that the shell of `diff` had."""
import os

from mocks import commit, put
from release_script import running, shell

STACK = 'services:\n  api:\n    image: example/api:1.4\n    environment: {OWNER: "${OWNER}"}\n'
put("deploy.sh", """
    #!/bin/bash
    set -a
    source .env
    set +a
    swarm-plan diff --live --images=false --script release.sh -c stack.yml shop && sh release.sh
""")
put(".gitignore", ".env\nrelease.sh\n")
put(".env", "OWNER=$UID\n")
put("stack.yml", STACK.replace("1.4", "1.5"))
commit()
running(STACK.replace("${OWNER}", str(os.getuid())))
shell("bash deploy.sh").sends(OWNER=str(os.getuid()), image="example/api:1.5").exits(0)
