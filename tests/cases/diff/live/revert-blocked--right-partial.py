"""A deploy that takes back only a part of the last one can cause a problem that neither version had. The job stops."""
from mocks import Engine, commit, put, run, timestamp

JOB = "diff --live --new --fail-on warning --images=false shop"
CALL = """
services:
  web: {image: "example/web:1.0", environment: {DB_HOST: %s}}
  %s: {image: "example/store:1.0"}
"""
DATA = """
services:
  db:
    image: postgres:16
    environment: {POSTGRES_DB: %s, POSTGRES_HOST_AUTH_METHOD: trust}
    volumes: ["%s:/var/lib/postgresql/data"]
    deploy: {placement: {constraints: [node.hostname == cedar]}}
volumes: {first: {}, second: {}}
"""
put("deploy.sh", "docker stack deploy --prune -c stack.yml shop\n")


def deploy_in_turn(earlier: str, last: str, written: str) -> None:
    for version in (earlier, last, written):
        put("stack.yml", version)
        commit()
    engine = Engine()
    engine.deploy(earlier)
    previous = {it["Spec"]["Name"]: it["Spec"] for it in engine.services}
    engine.remove(*previous)
    engine.deploy(last)
    for service in engine.services:
        if spec := previous.get(service["Spec"]["Name"]):
            service.update(PreviousSpec=spec, UpdatedAt=timestamp(120))


deploy_in_turn(CALL % ("db", "db"), CALL % ("pg", "pg"), CALL % ("db", "pg"))
run(JOB).exits(1).says("`web` calls `db`")
deploy_in_turn(DATA % ("shop", "first"), DATA % ("store", "second"), DATA % ("shop", "second"))
run(JOB).exits(1).says("first-start-variable-changed")
