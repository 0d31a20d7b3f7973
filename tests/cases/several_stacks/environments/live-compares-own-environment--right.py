"""A change by hand in production is still found, even if it sets the value that staging has."""
from environments import repository, swarm
from mocks import run

repository()
swarm("staging")
swarm("production", copies=1)

run("diff --live --exit-code --images=false --context production").exits(1).says("1 to 3").says("by hand")
