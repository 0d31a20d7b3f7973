"""A swarm and a snapshot have their own old values, and `--last` has many old sides. With those, `--was` exits with 2."""
from pathlib import Path

from mocks import Engine, attempt, commit, put, run

STACK = "services:\n  web:\n    image: example/web:${TAG}\n"
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", STACK)
commit()
Engine().deploy(STACK.replace("${TAG}", "1.4.0"))
saved = Path.home() / "saved.json"
run(f"snapshot -o {saved}").exits(0)
run("diff HEAD --was TAG=1.4.0", TAG="1.5.0").exits(0).says(r"1\.4\.0")
for options in ("--live --images=false", f"--snapshot {saved}", "--last 1"):
    run(f"diff {options}", TAG="1.5.0").exits(0)
    attempt(f"diff {options} --was TAG=1.4.0", TAG="1.5.0").exits(2).says("--was")
attempt("diff shop --was TAG=1.4.0", TAG="1.5.0").exits(2).says("--was")
