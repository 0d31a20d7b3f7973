"""None of this stops a script: a comment in the stack file, a commit of another file, an autoscaler, a forced restart, a change
of a service that no step deploys, and what its own earlier steps have changed."""
from mocks import commit, put, run, timestamp
from release_script import JOB, edit, release, running, scale, update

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
put(".gitignore", "release.sh\n")
put("stack.yml", STACK)
commit()
engine = running(STACK)
NEW = STACK.replace("16.8", "16.9").replace("app:1.4", "app:1.5")
put("stack.yml", NEW)
run(JOB).exits(0)

put("stack.yml", "# The shop\n" + NEW)
put("README.md", "The shop.\n")
commit()
scale(engine, "shop_api", 5)
edit(engine, "shop_db")["TaskTemplate"]["ForceUpdate"] = 1
engine.service("shop_db")["UpdateStatus"] = {"State": "completed", "StartedAt": timestamp(9), "CompletedAt": timestamp()}
edit(engine, "shop_site")["Labels"]["owner"] = "marketing"
update(engine, "services:\n  viewer:\n    image: example/viewer:1.0\n", "tools")
release(swarm=engine).deploys_in_order("db", "migrate", "api").leaves_out("site").exits(0)
