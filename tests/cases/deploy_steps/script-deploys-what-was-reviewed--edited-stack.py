"""The review passed PostgreSQL 16.9. If a `git pull` brings 17.5 before the script runs, it sends nothing, and asks for a new
review. Since it has the hashes for that, it is as private as the file of `--output`."""
from pathlib import Path

from mocks import commit, expect, put, run
from release_script import LIVE, release, running

STACK = """
services:
  db:
    image: postgres:16.8
    environment: {POSTGRES_PASSWORD_FILE: /run/secrets/db}
    secrets: [db]
    volumes:
      - data:/var/lib/postgresql/data
    deploy: {placement: {constraints: [node.hostname == alder]}}
volumes: {data: {}}
secrets: {db: {external: true}}
"""
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", STACK)
commit()
running(STACK)
put("stack.yml", STACK.replace("16.8", "16.9"))
run(f"{LIVE} --script release.sh shop").exits(0)
put("stack.yml", STACK.replace("16.8", "17.5"))
release().changes_nothing().exits(1).says(r"stack|file|variable|value|send").says(r"\bdiff\b")

put("stack.yml", STACK.replace("16.8", "16.9"))
release().sends(image="postgres:16.9").exits(0)
run(f"{LIVE} --output change.json shop").exits(0)
script, saved = (Path(it).stat().st_mode & 0o066 for it in ("release.sh", "change.json"))
expect(script == saved, "the script has other permissions than the file of `--output`")
