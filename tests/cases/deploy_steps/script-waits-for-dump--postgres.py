"""The database moves to an empty volume while its writers run. The first run changes nothing. It prints the command that stops
them and the one that undoes that, says to dump the data and to run the job again, and exits with 3."""
from mocks import commit, put
from release_script import job, running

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
put("stack.yml", MOVED.replace("site:3.0", "site:3.1"))
commit()
done = job(engine).changes_nothing().exits(3).says("dump").says(r"again|re-?run")
done.says(r"service scale .*shop_api=0").says(r"service scale .*shop_api=2").lacks(r"shop_(migrate|site|db)=0")
