#!/usr/bin/env python3
"""Lets Git read the checkout of a job, and the commits before it.

Usage: checkout.py fetch | checkout.py run COMMAND [ARGUMENTS...]

`fetch` gets the history with TOKEN if the checkout has no credentials. `run` starts a command whose Git trusts the checkout.
"""
from __future__ import annotations

import base64
import json
import os
import re
import subprocess
import sys
from pathlib import Path

# A trial merge, its base, and the `MAX_LOOK_BACK` commits in which swarm-plan looks for a refused change.
DEPTH = 122


def settings_of_job() -> list[tuple[str, str]]:
    """Returns the keys and values that the job gives Git through its variables."""
    count = os.environ.get("GIT_CONFIG_COUNT", "")
    numbers = range(int(count) if count.isdecimal() else 0)
    return [(os.environ.get(f"GIT_CONFIG_KEY_{it}", ""), os.environ.get(f"GIT_CONFIG_VALUE_{it}", "")) for it in numbers]


def trust() -> list[tuple[str, str]]:
    """Returns the settings with which Git accepts a checkout of another user, as a container job has it."""
    settings = [(key, value) for key, value in settings_of_job() if key.lower() == "safe.directory"]

    here = Path.cwd()
    workspace = Path(os.environ.get("GITHUB_WORKSPACE") or here).resolve()
    for directory in [here, *here.parents]:
        if workspace in [directory, *directory.parents] and (directory / ".git").exists():
            settings.append(("safe.directory", directory.as_posix()))
    return settings


def as_variables(settings: list[tuple[str, str]]) -> dict[str, str]:
    """Returns the variables that give Git these settings. No file or command line then has them."""
    variables = {"GIT_CONFIG_COUNT": str(len(settings))}
    for number, (key, value) in enumerate(settings):
        variables[f"GIT_CONFIG_KEY_{number}"] = key
        variables[f"GIT_CONFIG_VALUE_{number}"] = value
    return variables


def environment(*more: tuple[str, str]) -> dict[str, str]:
    """Returns the variables of the job, with trust in the checkout and `more` settings for Git."""
    return {**os.environ, "GIT_TERMINAL_PROMPT": "0", **as_variables([*settings_of_job(), *trust(), *more])}


def git(*args: str) -> str | None:
    """Returns the output of a Git command, or None if it fails."""
    done = subprocess.run(["git", *args], env=environment(), capture_output=True, encoding="utf-8", errors="replace")
    return done.stdout.strip() if done.returncode == 0 else None


def fetches() -> list[list[str]]:
    """Returns the arguments of each `git fetch` that the event needs. `swarm-plan ci-base` chooses among these commits."""
    event = json.loads(Path(os.environ["GITHUB_EVENT_PATH"]).read_text(encoding="utf-8"))
    pull = event.get("pull_request", {})
    default = event.get("repository", {}).get("default_branch")
    head = git("rev-parse", "HEAD") or "HEAD"

    is_shallow = git("rev-parse", "--is-shallow-repository") == "true"
    recent = [f"--depth={DEPTH}"] if is_shallow else []
    whole = ["--unshallow"] if is_shallow else []

    if os.environ.get("GITHUB_EVENT_NAME") == "pull_request" and head == os.environ.get("GITHUB_SHA") != pull["head"]["sha"]:
        return [[*recent, "origin", head]]
    target = pull.get("base", {}).get("sha") or event.get("merge_group", {}).get("base_sha")
    if target:
        return [[*whole, "origin", target, head]]

    found = []
    if re.fullmatch("0*[1-9a-f][0-9a-f]*", event.get("before") or ""):
        found.append([*recent, "origin", event["before"]])
    if default and os.environ.get("GITHUB_REF") != f"refs/heads/{default}":
        found.append([*whole, "origin", head, f"+refs/heads/{default}:refs/remotes/origin/{default}"])
    return found


def fetch() -> None:
    """Fetches with the token, which Git sends only to the server of the job. A failure does not end the job."""
    token = os.environ.pop("TOKEN", "")
    server = os.environ.get("GITHUB_SERVER_URL", "").rstrip("/")
    if not token or not server or not (git("remote", "get-url", "origin") or "").startswith(f"{server}/"):
        return
    if git("ls-remote", "origin", "HEAD") is not None:
        return

    login = base64.b64encode(f"x-access-token:{token}".encode()).decode()
    key = f"http.{server}/.extraheader"
    # The empty value drops a header that no longer works.
    variables = environment((key, ""), (key, f"Authorization: Basic {login}"))
    for args in fetches():
        subprocess.run(["git", "fetch", "--quiet", "--no-tags", "--no-recurse-submodules", *args], env=variables)


if __name__ == "__main__":
    if sys.argv[1] == "run":
        sys.exit(subprocess.run(sys.argv[2:], env=environment()).returncode)
    try:
        fetch()
    except OSError as error:
        print(f"swarm-plan cannot fetch the base: {error}")
