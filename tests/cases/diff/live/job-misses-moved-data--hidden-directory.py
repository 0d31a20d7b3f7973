"""No commit has the running data directory, so the finding about it masks the path. It offers no comment, which would accept any path."""
from mocks import Engine, commit, put, run

STACK = """
services:
  db:
    image: postgres:16
    environment: {POSTGRES_PASSWORD_FILE: /run/secrets/db, PGDATA: /data/tenant4711}
    secrets: [db]
    volumes: ["data:/data"]
    deploy: {placement: {constraints: [node.hostname == alder]}}
volumes: {data: {}}
secrets: {db: {external: true}}
"""
# No commit has the running value, which is not the subject here.
JOB = "diff --live --new --fail-on warning --images=false --ignore manual-change-overwritten shop"
MOVED = STACK.replace("tenant4711", "main")
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", MOVED)
commit()
Engine().deploy(STACK)
for form in ("human", "human -v", "json", "markdown", "html"):
    run(f"{JOB} --format {form}", SWARM_PLAN_LOG="debug").exits(1).says("data-left-behind").hides("tenant4711")
run(JOB).says(r"shop_data/\*\*\*").lacks(r"ignore\[")
run(f"{JOB} --show-secrets").says("tenant4711")
put("stack.yml", MOVED.replace("    volumes: [", "    # swarm-plan: ignore[data-left-behind] copied\n    volumes: ["))
run(JOB).exits(0).hides("tenant4711")
