"""These deploys are newer than the update that they undo, or repair a failed one. The job passes them."""

import shutil

from mocks import put, run, timestamp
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


def passes_as_revert() -> None:
    run(JOB).exits(0).says("undoes the last one").lacks("newer")


new_repository()
older = release(SITE, 6 * HOUR)
release(WIDER, 5 * HOUR)
engine = deploy_in_turn(SITE, WIDER)
# An uncommitted edit restores the setting itself.
put("stack.yml", SITE)
passes_as_revert()
# The revert was committed while the bad commit was still on its way.
release(SITE, 4 * HOUR)
passes_as_revert()
# A branch that repeats the change was not deployed, because it is later than the update.
git("checkout", "-q", "-b", "again")
release(WIDER)
git("checkout", "-q", "main")
passes_as_revert()

# The last good job repairs a service whose update has failed.
git("checkout", "-q", older)
run(JOB).exits(1)
engine.service("shop_site")["UpdateStatus"] = {"State": "paused", "StartedAt": timestamp(3 * HOUR), "Message": "update paused"}
passes_as_revert()
del engine.service("shop_site")["UpdateStatus"]

git("checkout", "-q", "main")
release(SITE)
enter_shallow_clone()
passes_as_revert()
shutil.rmtree(".git")
passes_as_revert()
