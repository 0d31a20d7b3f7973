"""Commits with dates, the clones of jobs, and a swarm that remembers its last deploy."""

from __future__ import annotations

import os
import subprocess
import tempfile
from pathlib import Path

from mocks import Engine, put, timestamp

HOUR = 3600
# A site whose image has the tag that its job supplies.
SITE = """services:
  site:
    image: example/site:${TAG}
    deploy:
      labels:
        traefik.enable: "true"
        traefik.http.routers.site.rule: Host(`shop.example.org`)
        traefik.http.services.site.loadbalancer.server.port: "8080"
"""
WITH_STATUS = SITE.replace("org`)", "org`) || Host(`status.example.org`)")
JOB = "diff --live --new --fail-on warning --images=false shop"


def git(*words: str, ago: float = 0) -> str:
    date = timestamp(ago)[:19] + "Z"
    command = ["git", "-c", "user.name=test", "-c", "user.email=test@example.org", *words]
    variables = os.environ | {"GIT_AUTHOR_DATE": date, "GIT_COMMITTER_DATE": date}
    return subprocess.run(command, check=True, capture_output=True, text=True, env=variables).stdout.strip()


def new_repository() -> None:
    """Enters an empty repository with a script that deploys `stack.yml` as `shop`."""
    os.chdir(tempfile.mkdtemp(dir=Path.home()))
    git("init", "-q", "-b", "main")
    put("deploy.sh", "docker stack deploy -c stack.yml shop\n")


def release(text: str, ago: float = 0) -> str:
    """Commits a stack file so many seconds ago, and returns the short hash."""
    put("stack.yml", text)
    git("add", "-A")
    git("commit", "-q", "--allow-empty", "-m", "change", ago=ago)
    return git("rev-parse", "--short", "HEAD")


def enter_shallow_clone() -> None:
    """Enters a clone that has only the commit that is checked out."""
    clone = tempfile.mkdtemp(dir=Path.home())
    git("clone", "-q", "--depth=1", Path.cwd().as_uri(), clone)
    os.chdir(clone)


def check_out(commit: str) -> None:
    """Enters a new clone as `actions/checkout` makes it with `fetch-depth: 0`. It moves `origin/main` to the job's commit."""
    origin, commit = Path.cwd().as_uri(), git("rev-parse", commit)
    os.chdir(tempfile.mkdtemp(dir=Path.home()))
    git("init", "-q")
    git("remote", "add", "origin", origin)
    git("fetch", "-q", "origin", "+refs/heads/*:refs/remotes/origin/*")
    git("fetch", "-q", "origin", f"+{commit}:refs/remotes/origin/main")
    git("checkout", "-q", "-B", "main", "origin/main")


def deploy_in_turn(earlier: str, last: str, ago: float = 3 * HOUR) -> Engine:
    """Starts a manager that has run the `last` stack for so many seconds, and has the `earlier` one as its previous specs."""
    first, engine = Engine(), Engine()
    first.deploy(earlier)
    engine.deploy(last)
    engine.secrets.extend(it for it in first.secrets if all(it["ID"] != own["ID"] for own in engine.secrets))
    previous = {it["Spec"]["Name"]: it["Spec"] for it in first.services}
    for service in engine.services:
        service.update(PreviousSpec=previous.get(service["Spec"]["Name"]), UpdatedAt=timestamp(ago))
    return engine


def run_releases(earlier: str, last: str, ago: float = 3 * HOUR) -> Engine:
    """Like `deploy_in_turn`, for the stacks of two commits, whose hashes are the tags of their images."""
    first, second = (git("show", f"{it}:stack.yml").replace("${TAG}", it) + "\n" for it in (earlier, last))
    return deploy_in_turn(first, second, ago)
