"""The `services` of a CI job are no stack, so the editor does not suggest adding their file as one."""
from pathlib import Path

from editing import WEB, Window, commit

commit({"deploy.sh": "docker stack deploy -c stack.yml shop\n", "stack.yml": WEB})
Path(".gitlab-ci.yml").write_text("image: python:3.12\nservices:\n  - postgres:16\ntest:\n  script: [make test]\n")
Path("draft.yml").write_text("services:\n  web:\n    image: example/web:1.4\n")

assert len(Window("draft.yml").diagnostics()) == 1
assert Window(".gitlab-ci.yml").diagnostics() == []
