"""A clone without history cannot name a newer commit, so the report offers an empty one. The job passes after that advice."""

from mocks import run
from past import HOUR, JOB, deploy_in_turn, enter_shallow_clone, git, new_repository, release

SITE = """
services:
  site:
    image: example/site:1.4
    deploy:
      labels:
        traefik.enable: "true"
        traefik.http.routers.site.rule: Host(`shop.example.org`)
        traefik.http.services.site.loadbalancer.server.port: "8080"
"""
WIDER = SITE.replace("org`)", "org`) || Host(`www.example.org`)")

new_repository()
release(SITE, 6 * HOUR)
git("commit", "--allow-empty", "-m", "Deploy again", ago=5 * HOUR)
deploy_in_turn(SITE, WIDER)
enter_shallow_clone()
# An empty commit from before the update does not count.
run(JOB).exits(1).says("route-removed").says("revert the newer commit, or make an empty one if there is none")

git("commit", "--allow-empty", "-m", "Go back on purpose")
run(JOB).exits(0).says("undoes the last one").lacks("swarm is newer")
# The next job has a clone of its own, with only the empty commit.
enter_shallow_clone()
run(JOB).exits(0).says("undoes the last one").lacks("swarm is newer")
