"""A service that another one calls is a server. Each report says that its task has ended, and how to start it."""
from mocks import Engine, commit, put, run

STACK = """
    services:
      api: {image: 'example/api:1.2', deploy: {restart_policy: {condition: on-failure}}}
      web: {image: 'example/web:1.2', environment: {API_URL: 'http://api:8000'}}
"""
put("stack.yml", STACK)
put("deploy.sh", "docker stack deploy --resolve-image never -c stack.yml shop\n")
commit()
engine = Engine()
engine.deploy(STACK, running=False)
engine.add_task("shop_api", "complete", "shutdown")
engine.add_task("shop_web", "running")
for command in ("watch shop --timeout 20s", "diff --live", "diff --live -s shop", "plan --live", "check --live"):
    run(command).says("exited with 0").says("docker service update --force shop_api").lacks("✓")
