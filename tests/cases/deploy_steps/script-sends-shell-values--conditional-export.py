"""The deploy script exports LEVEL only if it gets an argument. Without one, it is not refused, and the steps send the
default."""
from mocks import commit, put
from release_script import running, shell

STACK = 'services:\n  api:\n    image: example/api:1.4\n    environment: {LEVEL: "${LEVEL:-notice}"}\n'
put("deploy.sh", """
    #!/bin/sh
    if [ "$1" = --verbose ]; then
      export LEVEL=debug
    fi
    swarm-plan diff --live --images=false --script release.sh -c stack.yml shop && sh release.sh
""")
put(".gitignore", "release.sh\n")
put("stack.yml", STACK.replace("1.4", "1.5"))
commit()
running(STACK)
shell("sh deploy.sh").sends(LEVEL="notice").exits(0)
shell("sh deploy.sh --verbose").sends(LEVEL="debug").exits(0)
