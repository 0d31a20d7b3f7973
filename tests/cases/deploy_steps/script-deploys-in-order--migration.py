"""The script deploys the database, then the migration, then the API. Each step runs through `watch`, with the destination and
the options of the deploy. It works from another directory too."""
from pathlib import Path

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
put("deploy.sh", "docker --context production stack deploy --with-registry-auth -c stack.yml shop\n")
put("stack.yml", STACK)
commit()
running(STACK, context="production")
put("stack.yml", STACK.replace("16.8", "16.9").replace("app:1.4", "app:1.5"))
run(f"{LIVE} --context production --script release.sh shop").exits(0)
for done in (release(), release(script="shop/release.sh", start=Path.home())):
    done.exits(0)
    done.deploys_in_order("db", "migrate", "api")
    done.expect("postgres:16.9" in done.sent and "app:1.5" in done.sent, "does not send the new images")
    for call in done.deploys:
        done.expect(call.is_watched, "deploys without `watch`")
        done.expect(call.context == "production", "does not deploy to the context of deploy.sh")
        done.expect({"--with-registry-auth", "shop"} <= set(call.words), "loses the option or the name of the stack")
