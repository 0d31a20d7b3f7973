"""The files that the last commit adds are compared only once, however many earlier commits the search tries."""
import subprocess
from pathlib import Path

from mocks import Engine, commit, expect, put, run

STACK = "services:\n  web:\n    image: example/orchard:1.VERSION.0\n    deploy: {replicas: 2}\n"

put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
for version in range(6):
    put("stack.yml", STACK.replace("VERSION", str(version)))
    commit()
put("vendor/library.c", "// code\n")
commit()
engine = Engine()
engine.deploy(STACK.replace("VERSION", "5"))
engine.service("shop_web")["Spec"]["Mode"]["Replicated"]["Replicas"] = 7

trace = Path.home() / "trace"
run("diff --live --images=false shop", GIT_TRACE=str(trace)).says("scale-overwritten")
head = subprocess.check_output(["git", "rev-parse", "HEAD"], text=True).strip()
comparisons = sum("built-in: git diff-tree" in it and head in it for it in trace.read_text().splitlines())
expect(comparisons == 1, f"Git compares {comparisons} commits with HEAD instead of one")
