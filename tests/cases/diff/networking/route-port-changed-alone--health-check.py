"""Only the label changes, so the same tasks still listen on 8080, as their health check shows. Traefik answered every request
with 502, and `watch` cannot see that, so the gate must stop."""
from mocks import Engine, commit, put, run

STACK = """
services:
  proxy:
    image: traefik:v3.7.1
    command: [--providers.swarm=true, --providers.swarm.exposedByDefault=false, "--entrypoints.web.address=:80"]
    ports: ["80:80"]
    volumes: ["/var/run/docker.sock:/var/run/docker.sock:ro"]
    deploy: {placement: {constraints: [node.role == manager]}}
  app:
    image: example/app:2.0
    healthcheck: {test: [CMD, wget, -q, --spider, "http://127.0.0.1:8080/up"]}
    deploy:
      labels:
        - traefik.enable=true
        - traefik.http.routers.app.rule=Host(`app.example.org`)
        - traefik.http.services.app.loadbalancer.server.port=8080
"""
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", STACK)
commit()
engine = Engine()
engine.deploy(STACK)
put("stack.yml", STACK.replace("port=8080", "port=80"))
run("diff --live --new --fail-on warning --images=false shop").exits(1).says("still set up for port 8080")
