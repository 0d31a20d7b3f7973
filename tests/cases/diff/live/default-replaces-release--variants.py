"""A default replaces a release that a job supplied. The warning needs certainty that the variable is lost."""

from mocks import Engine, put, run
from past import JOB, enter_shallow_clone, new_repository, release

STACK = "services:\n  wiki:\n    image: ${REGISTRY:-registry.example.org}/wiki:${TAG:-latest}\n"
RUNNING = "services:\n  wiki:\n    image: registry.example.org/wiki:1147cdc025d8\n"


def passes() -> None:
    run(JOB).exits(0).says("wiki").lacks("deploy-input-missing")


new_repository()
release(STACK)
engine = Engine()
engine.deploy(RUNNING)
run(JOB).exits(1).says("`TAG` is not set, so its default will replace the running image of `wiki`").lacks("`REGISTRY`")
run(JOB, TAG="").exits(1).says("`TAG` is empty")
run(JOB, TAG="latest").exits(0)

put("swarm-plan.toml", 'given = ["TAG"]\n')
passes()
run(JOB, TAG="").exits(1).says("`TAG` is empty")
put("swarm-plan.toml", "")

# More revisions than are compared one by one.
for number in range(31):
    release(f"{STACK}# {number}\n")
run(JOB).exits(1).says("`TAG` is not set")
enter_shallow_clone()
passes()

# A committed env file had the running tag.
new_repository()
put("deploy.sh", "set -a\n. ./release.env\ndocker stack deploy -c stack.yml shop\n")
put("release.env", "TAG=1147cdc025d8\n")
release(STACK)
put("release.env", "")
release(STACK)
passes()

new_repository()
release(STACK)
engine.service("shop_wiki")["Spec"]["TaskTemplate"]["ContainerSpec"]["Image"] = "registry.example.org/wiki:hotfix"
run(JOB).exits(1).says("image-overwritten").lacks("deploy-input-missing")
