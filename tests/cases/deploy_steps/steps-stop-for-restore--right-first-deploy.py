"""The stack gets its first database, together with the service that calls it. A first volume is empty, and there is nothing to
restore, so neither the steps nor the script stop."""
from pathlib import Path

from mocks import commit, put, run
from release_script import LIVE, release, running

BARE = "services:\n  api:\n    image: example/app:1.3\n"
STACK = """
services:
  db:
    image: postgres:16.8
    environment: {POSTGRES_PASSWORD_FILE: /run/secrets/db}
    secrets: [db]
    volumes: ["data:/var/lib/postgresql/data"]
    deploy: {placement: {constraints: [node.hostname == alder]}}
  api:
    image: example/app:1.4
    environment: {DB_HOST: db}
volumes: {data: {}}
secrets: {db: {external: true}}
"""
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", BARE)
commit()
running(BARE).add_secret("db")
put("stack.yml", STACK)
run(f"{LIVE} --show steps shop").exits(0).says("db").lacks("restor|dump")

run(f"{LIVE} --script release.sh shop")
if Path("release.sh").exists():
    release().exits(0).deploys_in_order("db").deploys_in_order("api")
