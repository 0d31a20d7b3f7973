"""A snapshot has only the hash of the old `PGDATA`, so the report says what it could not check. Other variables need no such note."""
from mocks import Engine, commit, put, run

STACK = """
services:
  db:
    image: postgres:16
    environment: {POSTGRES_PASSWORD_FILE: /run/secrets/db, PGDATA: /data/pg, TZ: UTC}
    secrets: [db]
    volumes: ["data:/data"]
    deploy: {placement: {constraints: [node.hostname == alder]}}
volumes: {data: {}}
secrets: {db: {external: true}}
"""
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", STACK)
commit()
Engine().deploy(STACK)
run("snapshot -o swarm.json").exits(0)
put("stack.yml", STACK.replace("/data/pg", "/data/main"))
run("diff --snapshot swarm.json shop").says("Not checked: the effect of changing PGDATA")
put("stack.yml", STACK.replace("UTC", "CET"))
run("diff --snapshot swarm.json shop").says("will restart").lacks("effect of changing")
