"""The user selects production, but connects to staging. Each command says so, with the right option, and gives no ✓."""
from environments import repository, swarm
from mocks import run

repository()
swarm("staging")
swarm("production")

for command in ("diff --images=false", "check", "check --ignore placement,rollout", "plan"):
    answer = run(f"{command} --live --context staging production")
    answer.says(r"the swarm of `shop \(staging\)`").says("--context production").lacks("✓ |by hand")
run("diff --live --new --fail-on warning --images=false --context staging production").exits(1)
