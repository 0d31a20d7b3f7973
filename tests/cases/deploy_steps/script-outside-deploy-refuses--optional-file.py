"""The deploy loads an ignored file if it exists. Here it does, so a shell without its variable is not that of the deploy."""
from pathlib import Path

from mocks import Engine, commit, put, run
from release_script import LIVE, refuses

put(".gitignore", ".env\nrelease.sh\n")
put("stack.yml", 'services:\n  api:\n    image: example/api:1.4\n    environment: {LEVEL: "${LEVEL:-notice}"}\n')
put("deploy.sh", "set -a\n[ -f .env ] && . ./.env\ndocker stack deploy -c stack.yml shop\n")
put(".env", "LEVEL=warn\n")
commit()
Engine()
refuses("LEVEL", "deploy.sh:3")
Path(".env").unlink()
run(f"{LIVE} --script release.sh shop").exits(0).says("sh release.sh")
