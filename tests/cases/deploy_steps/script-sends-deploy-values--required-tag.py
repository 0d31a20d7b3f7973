"""deploy.sh takes `TAG` from its argument. If `diff` does not have it, the script requires that variable, and never sends
the default `latest`."""
from mocks import commit, put, run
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
run(f"{LIVE} --script release.sh shop").exits(0)
done = release()
done.expect(done.code != 0 and "app:latest" not in done.sent, "deploys without TAG").says("TAG")
done = release(TAG="1.5.0")
done.exits(0).expect("app:1.5.0" in done.sent and "app:latest" not in done.sent, "does not send TAG")
