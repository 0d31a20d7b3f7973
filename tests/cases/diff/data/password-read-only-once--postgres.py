"""The image reads its password only when its data directory is empty. A new secret does not change it, so this is no ✓."""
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
put("deploy.sh", "docker stack deploy --resolve-image never -c stack.yml shop\n")
put("stack.yml", STACK % ('db', 'login_v1'))
commit()
put("stack.yml", STACK % ('db', 'login_v2'))
run("diff --live shop").exits(0).lacks("✓").says("first-start-variable-changed")
