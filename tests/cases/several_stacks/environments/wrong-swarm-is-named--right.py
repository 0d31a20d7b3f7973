"""Each environment is compared with its own swarm, and is not sent to the other context."""
from environments import repository, swarm
from mocks import run

repository()
swarm("staging")
swarm("production")

for name in ("staging", "production"):
    run(f"diff --live --images=false --context {name} {name}").exits(0).verdict("✓").lacks("connect with")
