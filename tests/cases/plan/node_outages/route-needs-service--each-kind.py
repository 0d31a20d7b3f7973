"""A route needs its forwardAuth and the servers of the file provider. A route without them does not."""
from pathlib import Path

from mocks import Engine, commit, put, run

NETWORK = "networks: {default: {name: front, external: true}}\n"
EDGE = """
services:
  proxy:
    image: traefik:v3.7
    command: [--providers.swarm, --providers.file.filename=/routes.yml, "--entrypoints.web.address=:80"]
    ports: ["80:80"]
    configs: [{source: routes, target: /routes.yml}]
    volumes: ["/var/run/docker.sock:/var/run/docker.sock:ro"]
    deploy: {placement: {constraints: [node.hostname == alder]}}
  login:
    image: example/login:1.0
    deploy:
      placement: {constraints: [node.hostname == birch]}
      labels:
        traefik.http.routers.login.rule: Host(`login.example.org`)
        traefik.http.services.login.loadbalancer.server.port: 4181
        traefik.http.middlewares.staff.forwardauth.address: http://login:4181
        traefik.http.middlewares.public.forwardauth.address: https://login.example.org/check
configs: {routes: {file: routes.yml}}
""" + NETWORK
SHOP = "services: {web: {image: 'example/web:1.4', deploy: {replicas: 3, labels: [%s]}}}\n" + NETWORK
ROUTE = "'traefik.http.routers.web.rule=Host(`shop.example.org`)', traefik.http.services.web.loadbalancer.server.port=80"
ROUTES = """
http:
  middlewares:
    team: {forwardAuth: {address: "http://edge_login:4181"}}
  services:
    login: {loadBalancer: {servers: [{url: "http://edge_login:4181"}]}}
    shop: {loadBalancer: {servers: [{url: "http://shop_web:80"}]}}
"""
put("deploy.sh", "docker stack deploy -c edge.yml edge\ndocker stack deploy -c shop.yml shop\n")
put("nodes.yml", "nodes: {alder: {role: manager}, birch: {role: manager}, cedar: {role: manager}}\n")
put("edge.yml", EDGE)
put("routes.yml", ROUTES)

for label in ("middlewares=staff", "middlewares=public", "middlewares=team@file", "service=login@file"):
    put("shop.yml", SHOP % f"{ROUTE}, traefik.http.routers.web.{label}")
    run("plan shop --down birch").exits(1).says("edge_login")
put("shop.yml", SHOP % ROUTE)
run("plan shop --down birch").exits(0).lacks("edge_login")

# Only the file has a route to the shop.
put("shop.yml", SHOP % "")
run("plan shop --down alder").exits(0).lacks("edge_proxy")
put("routes.yml", ROUTES + "  routers:\n    shop: {rule: Host(`shop.example.org`), service: shop, middlewares: [team]}\n")
run("plan shop --down alder").exits(1).says("edge_proxy")
put("swarm-plan.toml", 'images = false\nplan.survive = ["birch"]\n')
run("check shop").exits(1).says("`edge_login`, which `web` needs")

commit()
engine = Engine()
engine.deploy(EDGE.replace(", external: true", "").replace("file: routes.yml", f"file: {Path.cwd()}/routes.yml"), "edge")
engine.deploy(SHOP % "")
for task in engine.tasks:
    if task["ServiceID"] == engine.service("edge_login")["ID"]:
        task["NodeID"] = engine.node("birch")["ID"]
run("check shop --live").exits(1).says("`edge_login`, which `web` needs")
put("swarm-plan.toml", "images = false\n")
run("plan shop --live --down birch").exits(1).says("edge_login")
