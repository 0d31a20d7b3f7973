"""No report shows any part of a URL's password, whichever punctuation character it contains."""
import json
import string
import subprocess
import sys
from pathlib import Path


def write(name, environment):
    service = {"image": "example/api:1.0", "environment": environment}
    Path(name).write_text(json.dumps({"services": {"api": service}}, indent=2))


def run(line):
    done = subprocess.run([sys.argv[1], *line.split()], capture_output=True, text=True, check=False)
    shown = (done.stdout + done.stderr).lower()
    assert "new.yml" in shown and "flurb" not in shown and "vostrik" not in shown, f"{line}\n{shown}"
    return done.stdout


passwords = [f"Flurb{at}{it}{at}Vostrik".replace("$", "$$") for at, it in enumerate(string.punctuation)]
write("old.yml", {})
write("new.yml", {f"URL_{at}": f"postgres://app:{it}@db/app" for at, it in enumerate(passwords)})

findings = json.loads(run("check new.yml --format json"))["findings"]
assert sum(it["rule"] == "secret-in-environment" and it["severity"] == "error" for it in findings) == len(passwords)
run("check new.yml -v")
for name in ("human", "markdown", "json", "html"):
    run(f"diff old.yml new.yml -v --format {name}")
