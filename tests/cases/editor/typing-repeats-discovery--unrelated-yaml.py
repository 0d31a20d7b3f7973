"""Even with a pause after each key, discovery runs again only for YAML that a deploy has a use for."""
import os
from pathlib import Path
from tempfile import NamedTemporaryFile

from editing import DEPLOY, WEB, Window, commit

JOB = "on: push\njobs:\n  test:\n    steps:\n      - run: npm test\n"
commit({"deploy.sh": DEPLOY, "stack.yml": WEB + "    configs: [app]\nconfigs: {app: {file: app.yml}}\n",
        "app.yml": "level: info\n", "mkdocs.yml": "site_name: Shop\n", ".github/workflows/test.yml": JOB})
os.environ["SWARM_PLAN_LOG"] = "debug"

with NamedTemporaryFile() as log:
    stderr = os.dup(2)
    os.dup2(log.fileno(), 2)
    window = Window(options={"diagnosticDelay": 0})
    os.dup2(stderr, 2)

    def discoveries() -> int:
        # Lenses wait for the discovery of the last commit too.
        window.lenses()
        return Path(log.name).read_text().count("discovery took")

    def append(name: str, text: str, version: int) -> None:
        window.send(method="textDocument/didChange", params={
            "textDocument": {"uri": (window.root / name).as_uri(), "version": version},
            "contentChanges": [{"text": Path(name).read_text() + text}]})

    for name, line, matters in [
        ("mkdocs.yml", "nav: [", False),
        ("mkdocs.yml", "theme: material", False),
        (".github/workflows/test.yml", "      - run: npm run lint", False),
        (".github/workflows/test.yml", "      - run: docker stack deploy -c stack.yml test", True),
        ("app.yml", "port: 80", True),
    ]:
        window.open(name)
        before = discoveries()
        append(name, line, 2)
        assert (discoveries() > before) == matters, line

    # Nor does it run when a key is typed and deleted again.
    window.send(method="workspace/didChangeConfiguration", params={"settings": {"diagnosticDelay": 3_600_000}})
    window.open("mkdocs.yml")
    before = discoveries()
    for version, typed in enumerate(["t", ""], 2):
        append("mkdocs.yml", typed, version)
    assert discoveries() == before
