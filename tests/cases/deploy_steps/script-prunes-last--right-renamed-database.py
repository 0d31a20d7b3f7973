"""A database is renamed, and keeps its volume. Two servers on one directory damage the data, so the new one is never deployed
while the old one runs: the steps and the script remove the old one first, or there are none."""
from pathlib import Path

from mocks import commit, put, run
from release_script import LIVE, release, running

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
put("deploy.sh", "docker stack deploy --prune -c stack.yml shop\n")
put("stack.yml", STACK)
commit()
running(STACK)
put("stack.yml", STACK.replace("  db:", "  ledger:").replace("DB_HOST: db", "DB_HOST: ledger"))
answer = run(f"{LIVE} --show steps shop").exits(0, 1).says("ledger")
before, step, _ = " ".join(answer.output.split()).partition("--only ledger")
answer.expect(not step or "service rm shop_db" in before, "starts a second server on the volume")

run(f"{LIVE} --script release.sh shop")
if Path("release.sh").exists():
    done = release()
    removal, start = done.removals("shop", "db", "ledger", "api").get("shop_db"), done.step_of("ledger")
    done.expect(start is None or (removal is not None and removal <= start), "starts a second server on the volume")

# Without `--prune`, nothing removes the old one.
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
run(f"{LIVE} --new --fail-on warning shop").exits(1).says("shop_db")
run(f"{LIVE} --new --fail-on warning --script other.sh shop").exits(1, 2).expect(not Path("other.sh").exists(), "writes a script")
