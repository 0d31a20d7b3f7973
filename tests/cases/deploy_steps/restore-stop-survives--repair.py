"""The new database fails to start, and the lock stays. The next job deploys the repair of the database, and a service that
doesn't need it. The migration and the writer still wait."""
import re

from mocks import commit, put, run
from release_script import JOB, has_config, job, let_pass, release, running, scale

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
ACCEPTED = "      # swarm-plan: ignore[data-left-behind: data] Dump and restore\n      - data-17:"
MOVED = STACK.replace("16.8", "17.4").replace("      - data:", ACCEPTED).replace("{data: {}", "{data-17: {}")
MOVED = MOVED.replace("app:1.4", "app:1.5")
put(".gitignore", "release.sh\n")
put("stack.yml", STACK)
commit()
engine = running(STACK)
scale(engine, "shop_api", 0)
let_pass(engine, hours=0.2)
put("stack.yml", MOVED)
commit()
run(JOB.replace("--fail-on warning", "")).exits(0)
failed = release(swarm=engine, failing="db").leaves_out("migrate", "api")
lock = failed.lock
failed.expect(failed.code not in (0, 3), "hides the failure").expect(has_config(engine, lock), "removes the lock")

put("stack.yml", MOVED.replace("17.4", "17.5").replace("site:3.0", "site:3.1"))
commit()
done = job(engine).sends(image="postgres:17.5").deploys_in_order("site").leaves_out("migrate", "api").exits(3)
done.says(re.escape(lock)).expect(has_config(engine, lock), "removes the lock")
