"""A Makefile includes an ignored .env that moves PostgreSQL to 17. Outside that recipe, `diff --script` refuses. With
`--env-file`, it reviews the values of the file, and the steps send them."""
from mocks import commit, put, run
from release_script import LIVE, refuses, release, running

STACK = """
services:
  db:
    image: postgres:16.8
    environment: {POSTGRES_PASSWORD_FILE: /run/secrets/db}
    secrets: [db]
    volumes:
      - data:/var/lib/postgresql/data
    deploy: {placement: {constraints: [node.hostname == alder]}}
volumes: {data: {}}
secrets: {db: {external: true}}
"""
put(".gitignore", ".env\nrelease.sh\n")
put("stack.yml", STACK.replace("16.8", "${PG:-16.8}"))
put("Makefile", "include .env\nexport\n\ndeploy:\n\tdocker stack deploy -c stack.yml shop\n")
commit()
running(STACK)
put(".env", "PG=17.5\n")
refuses("PG", "Makefile")
GIVEN = f"{LIVE} --script release.sh --env-file .env -c stack.yml shop"
run(GIVEN).exits(1).says("image-major-jump")
put(".env", "PG=16.9\n")
run(GIVEN).exits(0)
release().sends(image="postgres:16.9").exits(0)
