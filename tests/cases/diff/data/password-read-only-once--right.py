"""An application reads its secret at each start."""
from mocks import Engine, commit, put, run

STACK = """
    services:
      %s:
        image: example/api:1.2
        environment: {API_TOKEN_FILE: /run/secrets/login}
        secrets: [login]
        volumes: [records:/data]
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
run("diff --live shop").exits(0).says("✓")
