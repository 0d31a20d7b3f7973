"""After a rotation, the running value of a secret variable stays hidden in a constraint."""
from mocks import Engine, run
from past import new_repository, release

OLD, NEW = "Rt5kQp93xVb7LmZ2", "Hq4nWz71cYd8PkS5"
STACK = """services:
  agent:
    image: example/agent:1.4
    deploy: {placement: {constraints: ["node.labels.tenant==${TENANT_TOKEN}"]}}
"""

new_repository()
release(STACK)
Engine().deploy(STACK.replace("${TENANT_TOKEN}", OLD))
for form in ("human", "json", "markdown", "html"):
    run(f"diff --live --images=false shop -v --format {form}", TENANT_TOKEN=NEW).says("constraints").hides(OLD, NEW)
