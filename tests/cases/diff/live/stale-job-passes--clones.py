"""The job of an older commit would take a host name offline. It stops in every kind of clone, and blames nobody's hand."""

from mocks import put, run
from past import HOUR, JOB, check_out, deploy_in_turn, enter_shallow_clone, new_repository, release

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
older, newer = release(SITE, 5 * HOUR), release(WIDER, 4 * HOUR)
deploy_in_turn(SITE, WIDER)
check_out(older)
report = run(JOB).exits(1).says("route-removed").lacks("manual|by hand|undoes")
report.says(f"the swarm runs the newer commit {newer} in `site`").says("revert the newer commits")

enter_shallow_clone()
run(JOB).exits(1).says("route-removed").says("The swarm is newer than this commit")
# Neither a tag that the job writes in nor a file that it renders makes the commit newer.
put("stack.yml", SITE.replace("1.4", "1.4-build7"))
run(JOB).exits(1).says("route-removed")
put(".git/info/exclude", "rendered.yml\n")
put("rendered.yml", SITE)
run(f"{JOB} -c rendered.yml").exits(1).says("route-removed")
