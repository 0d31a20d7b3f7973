"""`TAG` was set when `diff` ran, and only fills images. The script has that value, so it deploys the release that was reviewed in
a shell without the variable too."""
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
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", STACK)
commit()
running(STACK.replace("${TAG:-latest}", "1.4.0"))
run(f"{LIVE} --script release.sh shop", TAG="1.5.0").exits(0)
done = release()
done.exits(0).expect("app:1.5.0" in done.sent and "app:latest" not in done.sent, "does not send the TAG that `diff` had")
