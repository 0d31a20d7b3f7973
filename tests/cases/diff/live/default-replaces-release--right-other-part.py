"""A variable is not lost if the running image has its default in its place, whatever else the release changes."""

from mocks import Engine, put, run
from past import HOUR, JOB, new_repository, release


def stack(image: str) -> str:
    return f"services:\n  api:\n    image: {image}\n"


def start(written: str, running: str) -> None:
    new_repository()
    release(stack(written), 5 * HOUR)
    Engine().deploy(stack(running))


for written in ("${REGISTRY:-}example/api:${TAG}", "example/api:${TAG}${SUFFIX:-}"):
    start(written, "example/api:1.3")
    run(JOB, TAG="1.4").exits(0).lacks("deploy-input-missing")

start("${REGISTRY:-ghcr.io}/example/api:VERSION", "ghcr.io/example/api:ab12cd3")
put("stack.yml", stack("${REGISTRY:-ghcr.io}/example/api:ef45ab6"))
run(JOB).lacks("deploy-input-missing")

# The default is only the start of the running tag.
start("example/api:${TAG:-1.4}", "example/api:1.4.2")
run(JOB).exits(1).says("`TAG` is not set")
run("diff --live --images=false").says("`TAG` is not set").lacks("by hand")
