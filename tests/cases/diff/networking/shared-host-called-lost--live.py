"""On a swarm, another stack keeps a host reachable only if it runs."""
from mocks import Engine, commit, put, run

SITE = """
services:
  web:
    image: example/NAME:1.4
    networks: [edge]
    deploy:
      labels:
        - traefik.enable=true
        - traefik.http.routers.NAME.rule=Host(`shop.example.org`)
        - traefik.http.services.NAME.loadbalancer.server.port=8080
networks:
  edge: {external: true}
"""
shop, wiki = (SITE.replace("NAME", it) for it in ("shop", "wiki"))
put("deploy.sh", "docker stack deploy -c shop.yml shop\ndocker stack deploy -c wiki.yml wiki\n")
put("shop.yml", shop)
put("wiki.yml", wiki)
commit()
engine = Engine()
engine.deploy(wiki, "wiki")
put("wiki.yml", wiki.replace("shop.example.org", "wiki.example.org"))

LOST = "shop.example.org (will|might) no longer be reachable"
run("diff --live --images=false wiki").says(LOST)
engine.deploy(shop, "shop")
run("diff --live --images=false wiki").says("wiki.example.org").lacks(LOST)
