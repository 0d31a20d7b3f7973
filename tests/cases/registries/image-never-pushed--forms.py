"""An image that the deploy builds and never pushes reaches only one node, whatever its name or tag is."""
from pathlib import Path

from edits import web
from mocks import Run, put, run

IMAGE = "example/shop:$REVISION"
BUILD = f'docker build -t "{IMAGE}" .'
DEPLOY = "docker stack deploy -c stack.yml shop"
WARNING = "never pushes it.*help: (run `docker push`|push the image)"


def check(steps: str, *settings: str, image: str = "example/shop:${REVISION}") -> Run:
    put("deploy.sh", f"export REVISION=$(git rev-parse --short HEAD)\n{steps}\n{DEPLOY}\nsleep 5\n")
    put("stack.yml", web(*settings, image=image))
    return run("check --select image-local-only")


put("Dockerfile", "FROM alpine:3.22\n")
put("nodes.yml", "nodes:\n  m1: {role: manager}\n  w1: {role: worker}\n")
check(BUILD).says(WARNING)
check("docker compose -f stack.yml build", "build: .").says(WARNING)
check(BUILD, "deploy: {placement: {constraints: [node.hostname == w1]}}").says(WARNING)
for name in ["registry.example.org/shop:4.2", "example/shop", "shop:4.2"]:
    check(f"docker build -t {name} .", image=name).says(WARNING)

for step in [
    f'docker push "{IMAGE}"',
    f'docker save "{IMAGE}" | ssh w1 docker load',
    f'docker -H ssh://w1 build -t "{IMAGE}" .',
    f'ssh w1 docker build -t "{IMAGE}" /srv/shop',
    "publish-images",
]:
    check(f"{BUILD}\n{step}").verdict("✓")
check(f"{BUILD} --push").verdict("✓")
check(BUILD, "deploy: {placement: {constraints: [node.hostname == m1]}}").verdict("✓")

put("nodes.yml", "nodes:\n  m1: {role: manager}\n")
check(BUILD).verdict("✓")
Path("nodes.yml").unlink()
check(BUILD).verdict("✓")


def workflow(step: str) -> Run:
    put(".github/workflows/deploy.yml", f"""on: push
jobs:
  deploy:
    runs-on: self-hosted
    steps:
      - run: docker build -t example/shop:${{{{ github.sha }}}} .
      - {step}
      - run: {DEPLOY}
        env: {{REVISION: '${{{{ github.sha }}}}'}}
""")
    return run("check --select image-local-only")


Path("deploy.sh").unlink()
put("nodes.yml", "nodes:\n  m1: {role: manager}\n  w1: {role: worker}\n")
workflow("run: echo built").says(WARNING)
workflow("uses: example/publish-image@v1").verdict("✓")
