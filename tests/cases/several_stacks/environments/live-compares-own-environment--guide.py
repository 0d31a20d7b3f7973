"""The deploy job of the manual passes for production, with the options of an environment and the script of that guide."""
import re
from pathlib import Path

from environments import STACK, repository, swarm
from mocks import commit, put, run

DOCS = Path(__file__).parents[4] / "docs"
GUIDE = (DOCS / "environments.md").read_text(encoding="utf-8")
JOB = (DOCS / "deploying.md").read_text(encoding="utf-8").partition("## A deploy job")[2]
CHECK, DIFF = re.findall(r"- run: swarm-plan (.*)", JOB)
[OPTIONS] = re.findall(r"`(--context production [^`]*)`", JOB)
repository()
put("deploy.sh", GUIDE.split("```sh deploy.sh\n")[1].split("```")[0])
commit()
swarm("staging")
swarm("production")

# The mock can't be deployed to, so `watch` only looks at what runs.
run(f"watch shop {OPTIONS}").exits(0).lacks("not compared|differs")
put("stack.yml", STACK.replace("web:1.4", "web:1.5"))
check, diff = (run(f"{gate} {OPTIONS} --images=false").exits(0).lacks("staging|by hand") for gate in (CHECK, DIFF))
diff.says(r"1\.5")
assert "production.env" in Path("release.sh").read_text(encoding="utf-8")
