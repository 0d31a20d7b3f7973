"""The database gets a new name and a new volume. A job that runs again before the restore stops too, and keeps the old one."""
from mocks import commit, put, run
from release_script import LIVE, release, running

DATABASE = """
  db:
    image: postgres:16.8
    environment: {POSTGRES_HOST_AUTH_METHOD: trust}
    volumes: ["data:/var/lib/postgresql/data"]
    deploy: {placement: {constraints: [node.hostname == alder]}}
"""
RENAMED = DATABASE.replace("db:", "ledger:").replace('["data:', '["books:')


def stack(databases: str, host: str) -> str:
    api = f"  api:\n    image: example/app:1.4\n    environment: {{DB_HOST: {host}}}\n"
    return f"services:{databases}{api}volumes: {{data: {{}}, books: {{}}}}\n"


put("deploy.sh", "docker stack deploy --prune -c stack.yml shop\n")
put("stack.yml", stack(RENAMED, "ledger"))
commit()
for databases in (DATABASE, DATABASE + RENAMED):
    running(stack(databases, "db"))
    run(f"{LIVE} --script release.sh shop").exits(0).says("stop for the restore of shop_ledger")
    stopped = release()
    stopped.leaves_out("api").exits(3).says("into shop_books").expect(not stopped.removals("shop"), "removes the old data's server")

running(stack(DATABASE + RENAMED, "ledger"))
run(f"{LIVE} --script release.sh shop").exits(0).lacks("restore")
