"""Inside its own deploy, `diff --script` is not refused for an optional file, for several environments, or for a rewritten file."""
from mocks import Engine, commit, put
from release_script import LIVE, shell

STACK = 'services:\n  api:\n    image: example/api:1.4\n    environment: {LEVEL: "${LEVEL:-notice}"}\n'
DEPLOY = f"swarm-plan {LIVE} --script release.sh -c stack.yml shop && sh release.sh\n"
put(".gitignore", ".env\nrelease.sh\n")
put("stack.yml", STACK)
put("Makefile", f"-include .env\nexport\n\ndeploy:\n\t{DEPLOY}")
commit()
Engine()
shell(DEPLOY).sends(LEVEL="notice").exits(0)

put("Makefile", "")
put("staging.env", "LEVEL=debug\n")
put("production.env", "LEVEL=warn\n")
put("deploy.sh", 'set -a\n. "./$1.env"\n' + DEPLOY)
commit()
shell("sh deploy.sh staging").sends(LEVEL="debug").exits(0).lacks("using the values")
shell("sh deploy.sh production").sends(LEVEL="warn").exits(0)

put("stack.yml", STACK.replace("1.4", "__TAG__"))
put("deploy.sh", 'sed "s/__TAG__/$1/" stack.yml > filled && mv filled stack.yml\n' + DEPLOY)
commit()
shell("sh deploy.sh 1.5").sends(image="example/api:1.5").exits(0)
