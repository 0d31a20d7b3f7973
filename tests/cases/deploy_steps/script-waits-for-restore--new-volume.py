"""The database moves to an empty volume, a comment accepts that, and its writer has stopped. The script deploys it, says what
to restore where, and ends with 3 before the migration. The verdict mentions the stop."""
import re

from mocks import commit, put, run
from release_script import LIVE, release, running, scale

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
scale(running(STACK), "shop_api", 0)
COMMENT = "    # swarm-plan: ignore[data-left-behind: data] Moved by hand\n"
new = STACK.replace("16.8", "17.4").replace("app:1.4", "app:1.5").replace("{data: {}}", "{data-17: {}}")
put("stack.yml", new.replace('    volumes: ["data:', COMMENT + '    volumes: ["data-17:'))
answer = run(f"{LIVE} --script release.sh shop").exits(0)
verdict = re.split(r"^[✓✗!?] ", answer.stdout, flags=re.MULTILINE)[-1]
answer.expect(re.search(r"stop|paus|wait|restor|hand|manual", verdict, re.IGNORECASE), "has a verdict that hides the stop")

stopped = release()
stopped.deploys_in_order("db").leaves_out("migrate", "api").exits(3).says(r"restor|dump|copy|import|load").says("data-17")
