"""No destination matches, so both environments are compared. The values of production are no change by hand."""
from environments import repository, swarm
from mocks import run

repository()
swarm("production", has_context=False)

for selection in ("shop", ""):
    answer = run(f"diff --live --images=false {selection}").exits(0).says("to choose one, pass `production` or `staging`")
    answer.says("3 to 1").lacks("manual-change-overwritten|scale-overwritten|by hand")
