"""Scaling a crashing service to zero passes the deploy job, even if it has a caller and a route. A healthy one does not."""
from mocks import Engine, commit, put, run
from releases import pause, release

STACK = """
services:
  api:
    image: example/api:1
    deploy:
      replicas: 2
      labels:
        traefik.http.routers.api.rule: Host(`api.example.org`)
        traefik.http.services.api.loadbalancer.server.port: 80
  proxy:
    image: traefik:v3.6
    command: [--providers.swarm, "--entrypoints.web.address=:80"]
    ports: ["80:80"]
    volumes: ["/var/run/docker.sock:/var/run/docker.sock"]
    deploy: {placement: {constraints: [node.role == manager]}}
  web: {image: 'example/web:1', environment: {API_URL: 'http://api'}}
"""
GATE = "diff --live --new --fail-on warning shop --images=false"
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
engine = Engine()
engine.deploy(STACK)
put("stack.yml", STACK.replace("api:1", "api:2"))
commit()
put("stack.yml", STACK.replace("api:1", "api:2").replace("replicas: 2", "replicas: 0"))
commit()
run(GATE).exits(1).says("called-service-removed")

engine.set_state(engine.tasks[0], "shutdown", "shutdown")
release(engine, "shop_api", "example/api:2")
pause(engine, "shop_api", times=3)
run(GATE).exits(0).says("called-service-removed")

engine.set_state(engine.tasks[1], "shutdown", "shutdown")
run(GATE).exits(0).lacks("called-service-removed")
