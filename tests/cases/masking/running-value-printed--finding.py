"""A finding about moved data must not quote the running value of a variable that only the deploy knows, in any command. The
same holds for a snapshot that has its values in plain text."""
from mocks import Engine, commit, put, run

STACK = """
services:
  db:
    image: postgres:16.4
    environment: {PGDATA: "/data/${TENANT}/first", POSTGRES_HOST_AUTH_METHOD: trust, MOTTO: "${MOTTO}"}
    volumes: ["data:/data"]
    deploy: {placement: {constraints: [node.hostname == alder]}}
volumes: {data: {}}
"""
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", STACK.replace("data:/data", "data:/srv"))
commit()
Engine().deploy(STACK.replace("${TENANT}", "otterlamp").replace("${MOTTO}", "maplecandle"))
put("../swarm.json", run("snapshot --show-secrets").says("otterlamp").stdout)
for line in ("diff --live shop", "diff --snapshot ../swarm.json shop", "check --live"):
    run(f"{line} --images=false -v").says("data-left-behind").hides("otterlamp", "maplecandle")
