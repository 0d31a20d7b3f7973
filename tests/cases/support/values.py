"""Helps the cases in which a script or a pipeline gives a stack its number of replicas."""
import os
import subprocess
import tempfile
from pathlib import Path

STACK = "services:\n  web:\n    image: example/web:1.4\n    deploy:\n      replicas: ${REPLICAS:-1}"
DEPLOY = "docker stack deploy -c stack.yml shop"


def workflow(job: str) -> dict[str, str]:
    """Returns a GitHub workflow whose first job has these lines."""
    return {".github/workflows/deploy.yml": f"on: push\njobs:\n  deploy:\n{job}"}


def after_edit(files: dict[str, str]) -> str:
    """Commits the files with 3 in the place of COUNT, changes that to 0, and returns the report of `diff`."""
    root = Path(tempfile.mkdtemp(dir="."))

    def write(count: str) -> None:
        for path, text in (files | {"stack.yml": STACK}).items():
            (root / path).parent.mkdir(parents=True, exist_ok=True)
            (root / path).write_text(text.replace("COUNT", count) + "\n")

    write("3")
    for words in (["init", "-q"], ["add", "-A"], ["commit", "-qm", "first"]):
        subprocess.run(["git", "-c", "user.name=test", "-c", "user.email=test@example.org", *words], cwd=root, check=True)
    write("0")
    return subprocess.run([os.environ["SWARM_PLAN"], "diff", "HEAD"], cwd=root, stdout=subprocess.PIPE, encoding="utf-8").stdout
