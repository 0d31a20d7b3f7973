"""The search for the commit that runs lists all files only once, however many commits it tries."""
from pathlib import Path

from mocks import Engine, commit, expect, put, run

STACK = "services:\n  web:\n    image: example/orchard:1.VERSION.0\n    deploy: {replicas: 2}\n"

put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
for version in range(6):
    put("stack.yml", STACK.replace("VERSION", str(version)))
    commit()
engine = Engine()
engine.deploy(STACK.replace("VERSION", "5"))
engine.service("shop_web")["Spec"]["Mode"]["Replicated"]["Replicas"] = 7

trace = Path.home() / "trace"
run("diff --live --images=false shop", GIT_TRACE=str(trace)).says("scale-overwritten")
listings = trace.read_text().count("built-in: git ls-tree")
expect(listings == 1, f"Git lists {listings} commits instead of one")
