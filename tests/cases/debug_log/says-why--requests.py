"""The log names each request to an Engine or a registry, and none of its headers."""
from mocks import BASIC, PASSWORD, Engine, Registry, commit, put, run

registry = Registry(login="token")
registry.log_in()
Engine(registry)
put("stack.yml", f"services: {{web: {{image: '{registry.push('shop/web:1.4', private=True)}'}}}}\n")
put("deploy.sh", "docker stack deploy --with-registry-auth -c stack.yml shop\n")
commit()

logged = run("check --live --images", SWARM_PLAN_LOG="trace", DOCKER_CUSTOM_HEADERS="X-Gate=turquoise")
logged.says(r"Engine: GET /v[\d.]+/nodes: status 200")
logged.says(r"registry 127.0.0.1: HEAD /v2/shop/web/manifests/1.4: status 401")
logged.hides(BASIC, PASSWORD, "turquoise").lacks("bearer|authorization|user-agent|scope=")

# Docker sends a value that is not ASCII as it is.
run("check --live", SWARM_PLAN_LOG="trace", DOCKER_CUSTOM_HEADERS="X-User=Jürgen").says(r"/nodes: status 200")
