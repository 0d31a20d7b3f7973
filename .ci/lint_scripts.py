"""Runs Ruff on Python scripts, mypy on those outside tests/, and ShellCheck on shell scripts.

Run it with `.ci/run scripts`, which installs the tools. It checks every script that unlinted-scripts.txt does not list,
including untracked ones, and does not need the Git history.
"""
from __future__ import annotations

import re
import subprocess
import sys
from pathlib import Path

EXEMPTIONS = Path(".ci/unlinted-scripts.txt")

RUFF = ["ruff", "check", "--quiet", "--no-cache", "--config", ".ci/ruff.toml"]
MYPY = ["mypy", "--strict", "--follow-imports=silent", "--scripts-are-modules", "--cache-dir=target/tools/mypy"]
SHELLCHECK = ["shellcheck", "--severity=warning", "--external-sources", "--source-path=tests/cases/support"]


def project_files() -> set[str]:
    """Returns the paths of all files that Git tracks or would add."""
    listing = subprocess.check_output(["git", "ls-files", "-z", "--cached", "--others", "--exclude-standard"], text=True)
    return {it for it in listing.split("\0") if Path(it).is_file()}


def interpreter(path: str) -> str | None:
    """Returns `python` or `sh` if the file starts with a shebang for Python or a shell."""
    with open(path, "rb") as file:
        shebang = re.match(rb"#!.*\b(?:ba|da|k)?(sh|python)[\d.]*\b", file.readline(200))
    return shebang[1].decode() if shebang else None


def passes(command: list[str], paths: list[str]) -> bool:
    """Runs a linter on the paths, if there are any."""
    return not paths or subprocess.run([*command, *paths], check=False).returncode == 0


def main() -> None:
    files = project_files()
    exempt = {it for it in EXEMPTIONS.read_text().splitlines() if not it.startswith("#")}
    # An outdated entry would exempt a new script that happens to get the same path.
    outdated = sorted(exempt - files)
    for path in outdated:
        print(f"{EXEMPTIONS}: {path} does not exist; update or remove its line", flush=True)

    python, shell, without_shebang = [], [], []
    for path in sorted(files - exempt):
        language = interpreter(path)
        if language == "python" or path.endswith(".py"):
            python.append(path)
        elif language == "sh":
            shell.append(path)
        elif path.endswith((".sh", ".bash")):
            without_shebang.append(path)

    results = [
        passes(RUFF, python),
        passes(MYPY, [it for it in python if not it.startswith("tests/")]),
        passes(SHELLCHECK, shell),
        # The cases have no shebang, because their harness runs them with Bash.
        passes([*SHELLCHECK, "--shell=bash"], without_shebang),
    ]
    print(f"checked {len(python)} Python scripts and {len(shell) + len(without_shebang)} shell scripts")
    sys.exit(1 if outdated or not all(results) else 0)


if __name__ == "__main__":
    main()
