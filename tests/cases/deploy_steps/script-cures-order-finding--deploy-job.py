"""The API would restart while its database is down, which stops the deploy job. With `--script`, the database goes first, so
that finding does not count."""
from mocks import commit, put, run
from release_script import release, running

STACK = """
services:
  db:
    image: postgres:16.8
    environment: {POSTGRES_PASSWORD_FILE: /run/secrets/db}
    secrets: [db]
    volumes: ["data:/var/lib/postgresql/data"]
    stop_grace_period: 1m
    deploy: {placement: {constraints: [node.hostname == alder]}}
  migrate:
    image: example/app:1.4
    command: [alembic, upgrade, head]
    environment: {DB_HOST: db}
    deploy: {mode: replicated-job}
  api:
    image: example/app:1.4
    environment: {DB_HOST: db}
    deploy: {update_config: {failure_action: rollback}}
volumes: {data: {}}
secrets: {db: {external: true}}
"""
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", STACK)
commit()
running(STACK)
put("stack.yml", STACK.replace("16.8", "16.9").replace("app:1.4", "app:1.5"))
JOB = "diff --live --new --fail-on warning --images=false"
run(f"{JOB} shop").exits(1).says("caller-restarts-without-database")
run(f"{JOB} --script release.sh shop").exits(0).says(r"16\.9")
release().deploys_in_order("db", "api").exits(0)
