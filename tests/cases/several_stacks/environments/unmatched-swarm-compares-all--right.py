"""Five replicas are in neither environment, so somebody has scaled the service. A name selects one environment."""
from environments import repository, swarm
from mocks import run

repository()
swarm("production", copies=5, has_context=False)

run("diff --live --images=false shop").says("5 to 3").says("5 to 1").says("manual-change-overwritten|scale-overwritten")
run("diff --live --images=false production").says("5 to 3").lacks("5 to 1|several environments")
