"""PostgreSQL 17 will not start, in any order. `diff --script` fails, and removes the script of the last release, so that
nobody runs it. A comparison with Git cannot tell which services need a step, so it exits with 2."""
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
attempt("diff HEAD --script other.sh shop").exits(2).says(r"live|\bswarm\b(?!-)|running")
expect(not Path("other.sh").exists(), "there is a script for a comparison with Git")
expect(Path("release.sh").exists(), "there is no script")
put("stack.yml", STACK.replace("16.8", "17.4"))
for _ in range(2):
    run(f"{LIVE} --script release.sh shop").exits(1).says("PostgreSQL 17")
    expect(not Path("release.sh").exists(), "there is a script after a failing `diff`")
