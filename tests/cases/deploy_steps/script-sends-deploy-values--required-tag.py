"""deploy.sh takes `TAG` from its argument. If the shell does not have it, `diff --script` or its script asks for that variable.
The default `latest` is never sent."""
from mocks import attempt, commit, put, run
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
    image: example/app:${TAG:-latest}
    command: [alembic, upgrade, head]
    environment: {DB_HOST: db}
    deploy: {mode: replicated-job}
  api:
    image: example/app:${TAG:-latest}
    environment: {DB_HOST: db}
volumes: {data: {}}
secrets: {db: {external: true}}
"""
put("deploy.sh", 'export TAG="$1"\ndocker stack deploy -c stack.yml shop\n')
put("stack.yml", STACK)
commit()
running(STACK.replace("${TAG:-latest}", "1.4.0"))
put("stack.yml", STACK.replace("16.8", "16.9").replace("{DB_HOST: db}", "{DB_HOST: db, POOL: large}"))
if attempt(f"{LIVE} --script release.sh shop").exits(0, 2).says("TAG").code == 0:
    done = release()
    done.expect(done.code != 0 and "app:latest" not in done.sent, "deploys without TAG").says("TAG")
run(f"{LIVE} --script release.sh shop", TAG="1.5.0").exits(0)
done = release(TAG="1.5.0")
done.exits(0).expect("app:1.5.0" in done.sent and "app:latest" not in done.sent, "does not send TAG")
