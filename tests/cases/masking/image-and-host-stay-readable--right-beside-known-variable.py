"""A deployed `TAG` or `DOMAIN` doesn't get another private value printed that stands beside it, now or in the swarm."""
from mocks import Engine, put, run
from past import HOUR, release
from private_env import LIVE, SITE, with_ignored_env

VALUES = "TAG=v1.14.2\nDOMAIN=www.example.org\nBATCH=Xq7Lm2Vw9RtKp4Zc\nDOOR=teasel-thistle\n"
PROXIED = "services:\n  site:\n    image: example/site:${TAG}\n    environment:\n      VIRTUAL_HOST: %s\n"

Engine().deploy(SITE % ("v1.14.2-Xq7Lm2Vw9RtKp4Zc", "www.example.org"))
with_ignored_env(VALUES)
release(SITE % ("${TAG}-${BATCH}", "${DOMAIN}"), ago=80 * HOUR)
put("stack.yml", SITE % ("${TAG}", "${DOMAIN}"))
run(LIVE).says(r"v1\.14\.2").hides("Xq7Lm2Vw9")

Engine().deploy((PROXIED % "www.example.org").replace("${TAG}", "v1.14.2"))
with_ignored_env(VALUES)
release(PROXIED % "${DOMAIN}", ago=80 * HOUR)
put("stack.yml", PROXIED % "${DOOR:?please set it}.${DOMAIN}")
for form in ("human", "json"):
    run(f"{LIVE} --format {form}").says("VIRTUAL_HOST").hides("teasel")
