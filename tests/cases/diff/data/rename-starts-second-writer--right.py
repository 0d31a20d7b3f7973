"""With `--prune` the old server is removed first."""
from mocks import Engine, commit, put, run

STACK = """
    services:
      %s:
        image: postgres:17.2
        environment: {POSTGRES_PASSWORD_FILE: /run/secrets/login}
        secrets: [login]
        volumes: [records:/var/lib/postgresql/data]
        deploy: {placement: {constraints: [node.hostname == alder]}, resources: {limits: {memory: 1G}}}
    volumes: {records: {}}
    secrets: {login: {external: true, name: %s}}
"""
engine = Engine()
engine.deploy(STACK % ('db', 'login_v1'))
engine.add_secret("login_v2")
put("deploy.sh", "docker stack deploy --resolve-image never --prune -c stack.yml shop\n")
put("stack.yml", STACK % ('db', 'login_v1'))
commit()
put("stack.yml", STACK % ('store', 'login_v1'))
run("diff --live shop").exits(0).lacks("keeps? running").says("db will be removed")
