"""The only writer has stopped. A global service and a job call the database too, but nobody can scale them to 0, so they hold
up nothing."""
from mocks import commit, put, run
from release_script import LIVE, release, running, scale

STACK = """
services:
  db:
    image: postgres:16.8
    environment: {POSTGRES_PASSWORD_FILE: /run/secrets/db}
    secrets: [db]
    volumes:
      - data:/var/lib/postgresql/data
    deploy: {placement: {constraints: [node.hostname == alder]}}
  migrate:
    image: example/app:1.4
    command: [alembic, upgrade, head]
    environment: {DB_HOST: db}
    deploy: {mode: replicated-job}
  api:
    image: example/app:1.4
    environment: {DB_HOST: db}
    deploy: {replicas: 2}
volumes: {data: {}}
secrets: {db: {external: true}}
"""
STACK = STACK.replace("volumes: {data", """  probe:
    image: example/probe:1.0
    environment: {DB_HOST: db}
    deploy:
      mode: global
volumes: {data""")
ACCEPTED = "      # swarm-plan: ignore[data-left-behind: data] Dump and restore\n      - data-17:"
MOVED = STACK.replace("16.8", "17.4").replace("      - data:", ACCEPTED).replace("{data: {}", "{data-17: {}")
MOVED = MOVED.replace("app:1.4", "app:1.5")
put(".gitignore", "release.sh\n")
put("stack.yml", STACK)
commit()
engine = running(STACK)
for node in ("alder", "birch", "cedar"):
    engine.add_task("shop_probe", "running", slot=0, node=node)
scale(engine, "shop_api", 0)
put("stack.yml", MOVED)
commit()
run(f"{LIVE} --script release.sh -c stack.yml shop").exits(0)
release(swarm=engine).deploys_in_order("db").leaves_out("migrate", "api").exits(3)
