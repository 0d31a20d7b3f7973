"""The deploy reverts a database that is down. Its caller works, and can still lose by restarting first."""

from mocks import run, timestamp
from past import JOB, deploy_in_turn, new_repository, release

STACK = """
services:
  api:
    image: example/api:${TAG}
    environment: {DB_HOST: db}
    deploy: {replicas: 2}
  db:
    image: postgres:16.6
    command: postgres -c max_connections=100
    environment: {POSTGRES_HOST_AUTH_METHOD: trust}
    volumes: ["data:/var/lib/postgresql/data"]
    deploy: {placement: {constraints: [node.hostname == alder]}}
volumes: {data: {}}
"""
BAD = STACK.replace("=100", "=many")

new_repository()
for version in (STACK, BAD, STACK):
    release(version)
engine = deploy_in_turn(STACK.replace("${TAG}", "a41c7d3"), BAD.replace("${TAG}", "b72e901"), 300)
for task in [it for it in engine.tasks if it["ServiceID"] == engine.service("shop_db")["ID"]]:
    engine.set_state(task, "failed", "shutdown")
run(JOB, TAG="c09f5e2").exits(1).says("caller-restarts-without-database")

engine.service("shop_api")["UpdateStatus"] = {"State": "paused", "StartedAt": timestamp(300), "Message": "update paused"}
run(JOB, TAG="c09f5e2").exits(0).says("undoes the last one")
