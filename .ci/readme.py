#!/usr/bin/env python3
"""Prints the README for the registries: it installs a published package, and its links are absolute.

Usage: readme.py. Needs only cargo and Python 3.9.
"""
import json
import pathlib
import re
import subprocess
import sys

ROOT = pathlib.Path(__file__).resolve().parent.parent
INSTALL = """## Install and run

Install it with one of these commands:

```sh
pip install swarm-plan
npm install --global swarm-plan
cargo install --locked swarm-plan
```

"""


def package():
    """Returns Cargo's metadata of the package `swarm-plan`."""
    command = ["cargo", "metadata", "--no-deps", "--format-version", "1"]
    metadata = json.loads(subprocess.run(command, cwd=ROOT, check=True, stdout=subprocess.PIPE).stdout)
    return next(it for it in metadata["packages"] if it["name"] == "swarm-plan")


def published(about):
    """Returns the text, with links to the tag of the version in `about`. Exits if README.md has another structure."""
    repository, tag = about["repository"], f"v{about['version']}"
    text = (ROOT / "README.md").read_text(encoding="utf-8")
    # The steps for a clone reach from the heading to the first code block, and the paragraph about its commands.
    steps = r"^## Install and run\n.*?^```\n\n(?:On two cores.*?\n\n)?"
    text, found = re.subn(steps, INSTALL, text, count=1, flags=re.MULTILINE | re.DOTALL)
    if not found:
        sys.exit("README.md has no section `Install and run` with a code block")
    text = re.sub(r"repo: /path/to/swarm-plan.*", f"repo: {repository}", text)

    def absolute(link):
        path = "README.md" + link[1] if link[1].startswith("#") else link[1]
        view = "raw" if path.endswith((".png", ".svg", ".gif")) else "blob"
        return f"]({repository}/{view}/{tag}/{path})"

    return re.sub(r"\]\((?![a-z]+:)([^)\s]+)\)", absolute, text).encode()


if __name__ == "__main__":
    sys.stdout.buffer.write(published(package()))
