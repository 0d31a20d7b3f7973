"""A cache and a database without callers need no stop. Neither does an earlier move without a lock."""
from mocks import commit, put, run, timestamp
from release_script import LIVE, release, running

STACK = """
services:
  db:
    image: postgres:16.8
    environment: {POSTGRES_HOST_AUTH_METHOD: trust}
    volumes: ["data:/var/lib/postgresql/data"]
    deploy: {placement: {constraints: [node.hostname == alder]}}
  cache:
    image: redis:8.2.1
    volumes: ["keys:/data"]
    deploy: {placement: {constraints: [node.hostname == alder]}}
  api:
    image: example/app:1.4
    environment: {DB_HOST: db, REDIS_HOST: cache}
volumes: {data: {}, keys: {}, other: {}}
"""
HOUR = 3600
MOVED = STACK.replace('["data:', '["other:')
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", STACK)
commit()


def script_exits(code: int, stack: str) -> None:
    put("stack.yml", stack.replace("app:1.4", "app:1.5"))
    run(f"{LIVE} --script release.sh shop").exits(0)
    release().exits(code)


before = running(STACK).service("shop_db")["Spec"]
script_exits(0, STACK.replace('["keys:', '["other:'))
script_exits(3, STACK.replace("alder", "birch", 1))
running(MOVED).service("shop_db").update(PreviousSpec=before, UpdatedAt=timestamp(HOUR))
script_exits(0, MOVED)

running(STACK.split("  cache:")[0] + "volumes: {data: {}}\n")
script_exits(0, MOVED.split("  cache:")[0] + "volumes: {other: {}}\n")
