"""Without `--prune` the old server keeps running, so two servers write one volume. The report must name it."""
from mocks import Engine, commit, put, run

STACK = """
    services:
      %s:
        image: mariadb:11.4
        environment: {MARIADB_ROOT_PASSWORD_FILE: /run/secrets/login}
        secrets: [login]
        volumes: [records:/var/lib/mysql]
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
put("stack.yml", STACK % ('store', 'login_v1'))
run("diff --git HEAD").says("records")
