"""A rule with a variable matches almost anything, but a second host name is no value of that variable."""

from mocks import run
from past import HOUR, JOB, deploy_in_turn, enter_shallow_clone, new_repository, release

SITE = """
services:
  site:
    image: example/site:1.4
    deploy:
      labels:
        traefik.enable: "true"
        traefik.http.routers.site.rule: Host(`${DOMAIN}`)
        traefik.http.services.site.loadbalancer.server.port: "8080"
"""
GOOD = SITE.replace("${DOMAIN}", "shop.example.org")

new_repository()
release(SITE, 5 * HOUR)
enter_shallow_clone()
deploy_in_turn(GOOD, GOOD.replace("org`)", "org`) || Host(`www.example.org`)"))
run(JOB, DOMAIN="shop.example.org").exits(1).says("route-removed")

# The same commit was deployed with a wrong value, and now gets the right one.
deploy_in_turn(GOOD, GOOD.replace("shop.example", "shop.test.example"))
run(JOB, DOMAIN="shop.example.org").exits(0).says("undoes the last one")
