"""The deploy job in the guide passes for production, with the script of that guide."""
import re
from pathlib import Path

from environments import STACK, repository, swarm
from mocks import commit, put, run

GUIDE = (Path(__file__).parents[4] / "docs/environments.md").read_text(encoding="utf-8")
repository()
put("deploy.sh", GUIDE.split("```sh deploy.sh\n")[1].split("```")[0])
commit()
swarm("staging")
swarm("production")

*gates, watch = re.findall(r"(?m)^swarm-plan (.*--context production.*)$", GUIDE)
# The mock can't be deployed to, so `watch` only looks at what runs.
run(watch.split(" -- ")[0]).exits(0).lacks("not compared|differs")
put("stack.yml", STACK.replace("web:1.4", "web:1.5"))
check, diff = (run(f"{gate} --images=false").exits(0).lacks("staging|by hand") for gate in gates)
diff.says(r"1\.5")
