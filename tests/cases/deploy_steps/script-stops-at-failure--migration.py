"""The migration fails, so the script ends before the API, with an exit code that is neither a success nor a stop."""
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
  migrate:
    image: example/app:1.4
    command: [alembic, upgrade, head]
    environment: {DB_HOST: db}
    deploy: {mode: replicated-job}
  api:
    image: example/app:1.4
    environment: {DB_HOST: db, REGION: "${REGION:-nowhere}"}
volumes: {data: {}}
secrets: {db: {external: true}}
"""
put("live.env", "REGION=north\n")
put("deploy.sh", "set -a\n. ./live.env\nset +a\ndocker stack deploy -c stack.yml shop\n")
put("stack.yml", STACK)
commit()
running(STACK.replace("${REGION:-nowhere}", "north"))
put("stack.yml", STACK.replace("16.8", "16.9").replace("app:1.4", "app:1.5"))
run(f"{LIVE} --script release.sh shop", REGION="north").exits(0)
failed = release(failing="migrate", REGION="north")
failed.deploys_in_order("db", "migrate").leaves_out("api").expect(failed.code not in (0, 3), "hides the failure")
