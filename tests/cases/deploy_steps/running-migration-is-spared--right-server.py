"""A server whose entrypoint migrates first is no migration, and a comment accepts one that idles afterwards."""
from mocks import commit, put, run
from release_script import JOB, running

STACK = """
services:
  api:
    image: example/app:1.4
    entrypoint: [./run-migrations.sh]
    command: [node, index.js]
    deploy: {replicas: 2, restart_policy: {condition: on-failure}}
  # swarm-plan: ignore[migration-still-runs] It sleeps when it is done
  migrate:
    image: example/app:1.4
    command: [sh, -c, "alembic upgrade head && sleep infinity"]
    deploy: {restart_policy: {condition: on-failure}}
  web:
    image: example/web:1.0
    environment: {API_URL: "http://api:8000"}
"""
put("stack.yml", STACK)
commit()
engine = running(STACK)
for task in engine.tasks:
    engine.set_state(task, "running")
put("stack.yml", STACK.replace("1.4", "1.5"))
commit()
run(JOB).exits(0).says("Ignored by a comment").lacks("migration `shop_api`")
