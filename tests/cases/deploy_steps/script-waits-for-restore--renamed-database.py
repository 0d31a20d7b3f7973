"""The database gets a new name and a new volume. A job that runs again before the restore stops too, and keeps the old one."""
from mocks import commit, put, run
from release_script import LIVE, has_config, release, remove_config, running, scale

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
REVIEW = f"{LIVE} --resolve-image changed --script release.sh shop"
LOCK = "shop_ledger.awaits-restore"
engine = running(stack(DATABASE, "db"))
run(REVIEW).exits(0).says("stop for the restore of shop_ledger")
release(swarm=engine).changes_nothing().exits(3).says("shop_api=0")
scale(engine, "shop_api", 0)
for _ in range(2):
    run(REVIEW).exits(0).says("stop for the restore of shop_ledger")
    stopped = release(swarm=engine)
    stopped.leaves_out("api").exits(3).says("into shop_books").expect(not stopped.removals("shop"), "removes the old data's server")

lock = [it for it in engine.configs if it["Spec"]["Name"] == LOCK]
remove_config(engine, LOCK)
run(REVIEW).exits(0).lacks("restore")

engine.configs += lock
put("stack.yml", stack(DATABASE, "db"))
run(REVIEW).exits(0)
release(swarm=engine).deploys_in_order("api").exits(0).expect(not has_config(engine, LOCK), "keeps the lock after a revert")
