"""A script and a user can each name a manager by its address or by its context."""
from environments import repository, swarm
from mocks import run

staging = swarm("staging", has_context=False)
production = swarm("production")
repository(staging=f"-H {staging.host}")

for host in (staging.host, production.host):
    run(f"diff --live --exit-code --images=false --host {host}").exits(0).verdict("✓").lacks("several environments")
