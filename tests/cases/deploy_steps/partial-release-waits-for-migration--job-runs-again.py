"""The migration of 1.5 has failed, so the script ended before the API. If the job runs again, no help offers to release the API
without that migration. The site needs neither, so it is still offered."""
from mocks import commit, put, run
from release_script import JOB, running, tasks_of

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
  site:
    image: example/site:3.0
volumes: {data: {}}
secrets: {db: {external: true}}
"""
STACK = STACK.replace("{mode: replicated-job}", "{mode: replicated-job, restart_policy: {condition: none}}")
put(".gitignore", "release.sh\n")
put("stack.yml", STACK)
commit()
engine = running(STACK.replace("app:1.4\n    command", "app:1.5\n    command"))
engine.set_state(tasks_of(engine, "shop_migrate")[0], "failed", "shutdown")
put("stack.yml", STACK.replace("app:1.4", "app:1.5"))
commit()
run(JOB).exits(0, 1).lacks(r"--only \S*api")
put("stack.yml", STACK.replace("app:1.4", "app:1.5").replace("site:3.0", "site:3.1"))
commit()
run(JOB).exits(0, 1).lacks(r"--only \S*api").says(r"--only site\b")
