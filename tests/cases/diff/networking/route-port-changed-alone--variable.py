"""A `PORT` variable shows where the application listens, unless it changes too, or another one names the new port."""
from mocks import commit, put, run

STACK = """
services:
  app:
    image: example/app:2.0
    environment: {PORT: 3000, ADMIN_PORT: 3001, API_URL: "http://api.example.org:80"}
    deploy:
      labels:
        - traefik.http.routers.app.rule=Host(`app.example.org`)
        - traefik.http.services.app.loadbalancer.server.port=3000
"""
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", STACK)
commit()

put("stack.yml", STACK.replace("port=3000", "port=80"))
for command in ("diff HEAD", "check --new --changed"):
    run(command).verdict("!").says("port 80, but `app` still listens on 3000")

for harmless in (STACK.replace("3000", "80"), STACK.replace("port=3000", "port=3001")):
    put("stack.yml", harmless)
    run("diff HEAD").verdict("✓")
