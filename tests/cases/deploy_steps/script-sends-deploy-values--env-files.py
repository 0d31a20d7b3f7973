"""In the shell of deploy.sh, a step sends what that would send: the values of a committed and of an ignored env file, and of
an assignment. The password is not in the script, and is not printed."""
from pathlib import Path

from mocks import commit, expect, put, run
from release_script import LIVE, release, running

STACK = """
services:
  db:
    image: postgres:16.8
    environment: {POSTGRES_PASSWORD_FILE: /run/secrets/db}
    secrets: [db]
    volumes: ["${DATA:-data}:/var/lib/postgresql/data"]
    deploy: {placement: {constraints: [node.hostname == alder]}}
  migrate:
    image: example/app:1.4
    command: [alembic, upgrade, head]
    environment: {DB_HOST: db}
    deploy: {mode: replicated-job}
  api:
    image: example/app:1.4
    environment: {DB_HOST: db, REGION: "${REGION:-nowhere}", MAIL_PASSWORD: "${MAIL_PASSWORD}"}
volumes: {data: {}}
secrets: {db: {external: true}}
"""
PASSWORD = "Xq7Lm2Vw9RtKp4Zc"
put("live.env", "DATA=/mnt/disk/pg\n")
put(".gitignore", "private.env\n")
put("private.env", f"MAIL_PASSWORD={PASSWORD}\n")
put("deploy.sh", """
    set -a
    . ./live.env
    . ./private.env
    set +a
    export REGION=north
    docker stack deploy -c stack.yml shop
""")
put("stack.yml", STACK)
commit()
running(STACK.replace("${DATA:-data}", "/mnt/disk/pg").replace("${REGION:-nowhere}", "north").replace("${MAIL_PASSWORD}", PASSWORD))
put("stack.yml", STACK.replace("16.8", "16.9").replace("app:1.4", "app:1.5"))
SHELL = {"DATA": "/mnt/disk/pg", "REGION": "north", "MAIL_PASSWORD": PASSWORD}
run(f"{LIVE} --script release.sh shop", **SHELL).exits(0).hides(PASSWORD)
expect(PASSWORD not in Path("release.sh").read_text(), "the script has the password")
for done in (release(**SHELL), release(script=str(Path.cwd() / "release.sh"), start=Path.home(), **SHELL)):
    done.exits(0).hides(PASSWORD)
    for value in ("/mnt/disk/pg", "north", PASSWORD):
        done.expect(value in done.sent, f"does not send {value}")
