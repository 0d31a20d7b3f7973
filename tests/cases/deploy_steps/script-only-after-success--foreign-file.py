"""`--script` replaces its own earlier script, but no other file. It does not remove one after a failing `diff` either."""
from pathlib import Path

from mocks import attempt, commit, expect, put, run
from release_script import LIVE, running

STACK = """
services:
  db:
    image: postgres:16.8
    environment: {POSTGRES_PASSWORD_FILE: /run/secrets/db}
    secrets: [db]
    volumes: ["data:/var/lib/postgresql/data"]
    deploy: {placement: {constraints: [node.hostname == alder]}}
  migrate:
    image: example/app:1.4
    command: [alembic, upgrade, head]
    environment: {DB_HOST: db}
    deploy: {mode: replicated-job}
  api:
    image: example/app:1.4
    environment: {DB_HOST: db}
volumes: {data: {}}
secrets: {db: {external: true}}
"""
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", STACK)
commit()
running(STACK)
put("stack.yml", STACK.replace("16.8", "16.9").replace("app:1.4", "app:1.5"))
run(f"{LIVE} --script release.sh shop").exits(0)
run(f"{LIVE} --script release.sh shop").exits(0)
before = Path("deploy.sh").read_text()
attempt(f"{LIVE} --script deploy.sh shop").exits(2).says(r"deploy\.sh")
expect(Path("deploy.sh").read_text() == before, "deploy.sh was replaced")
put("stack.yml", STACK.replace("16.8", "17.4"))
attempt(f"{LIVE} --script deploy.sh shop").exits(2)
expect(Path("deploy.sh").exists() and Path("deploy.sh").read_text() == before, "deploy.sh was removed")

edited = Path("release.sh").read_text() + "echo done\n"
put("release.sh", edited)
attempt(f"{LIVE} --script release.sh shop").exits(2).says("was edited")
expect(Path("release.sh").read_text() == edited, "an edited script was not left alone")
