"""The default context is another swarm on each machine, so the environment that uses it is never left out."""
from environments import repository, swarm
from mocks import run

repository(staging="")
swarm("production")

run("diff --live --images=false --context production shop").says("3 to 1").says("to choose one").lacks("by hand")
