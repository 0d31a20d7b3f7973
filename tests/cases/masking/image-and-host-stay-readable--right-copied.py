"""A committed env file that copies a private variable into `TAG` doesn't get its value printed. A running host is shown."""
from mocks import Engine, put, run
from past import HOUR, enter_shallow_clone, release
from private_env import LIVE, SITE, with_ignored_env

VALUES = "TAG=v1.14.2\nDOMAIN=counter.teashop.example.org\nSTRIPE_SK=Xq7Lm2Vw9RtKp4Zc\n"
STACK = SITE % ("${TAG}", "${DOMAIN}")
Engine().deploy(SITE % ("v1.14.2", "counter.teashop.example.org"))
with_ignored_env(VALUES)
release(STACK, ago=80 * HOUR)
put("release.vars", "TAG=${STRIPE_SK}\n")
put("deploy.sh", "set -a\n. ./.env\n. ./release.vars\nset +a\ndocker stack deploy -c stack.yml shop\n")
release(STACK)
run(LIVE).says("example/site").hides("Xq7Lm2Vw9")

enter_shallow_clone()
put(".env", VALUES)
run(LIVE).says(r"counter\.teashop").hides("Xq7Lm2Vw9")
