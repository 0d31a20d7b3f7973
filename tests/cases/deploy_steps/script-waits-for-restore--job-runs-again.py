"""The last job has moved the database to an empty volume, and stopped for the restore. If the job runs again, its new script
stops too, because the API has not been updated since. The migration must not run on the empty database."""
from mocks import commit, put, run, timestamp
from release_script import LIVE, release, running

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
before = running(STACK).service("shop_db")["Spec"]
moved = STACK.replace("16.8", "17.4").replace("{data: {}}", "{data-17: {}}").replace('["data:', '["data-17:')
running(moved).service("shop_db").update(PreviousSpec=before, UpdatedAt=timestamp(600))
put("stack.yml", moved.replace("app:1.4", "app:1.5"))
commit()

run(f"{LIVE} --script release.sh shop").exits(0)
stopped = release()
stopped.leaves_out("migrate", "api").exits(3).says(r"restor|dump|copy|import|load")
release(stopped.next_step).deploys_in_order("migrate", "api").exits(0)
