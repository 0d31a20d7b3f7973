#!/usr/bin/env python3
"""Fails if a deploy of the stacks that a pull request changes would fail.

Usage: changes.py SWARM-PLAN [ARGUMENTS OF CHECK...], in a GitHub Actions step. Other events have no base, and pass.
`changes.py --annotate SWARM-PLAN` runs `check` for annotations, and prints those first that the change adds.
"""
from __future__ import annotations

import json
import os
import subprocess
import sys

from isolated import arguments, environment

NOT_CHECKED_OUT = ("swarm-plan has not checked this pull request: `pull_request_target` checks out the base branch. "
                   "Use `on: pull_request`, or check out the head of the pull request.")


def git(*args):
    done = subprocess.run(["git", *args], capture_output=True, text=True)
    return done.stdout if done.returncode == 0 else None


def event():
    """Returns the event that started the workflow."""
    if "GITHUB_EVENT_PATH" not in os.environ:
        return {}
    with open(os.environ["GITHUB_EVENT_PATH"], encoding="utf-8") as file:
        return json.load(file)


def pull_request():
    """Returns the pull request that started the workflow, or None."""
    return event().get("pull_request")


def is_only_new():
    return os.environ.get("SWARM_PLAN_ONLY_NEW") == "true"


def head_and_parents():
    """Returns the commit that is checked out, and its parents. A shallow clone need not have them."""
    header = (git("cat-file", "-p", "HEAD") or "").partition("\n\n")[0]
    return (git("rev-parse", "HEAD") or "").strip(), [it[7:] for it in header.splitlines() if it.startswith("parent ")]


def is_checked_out(pull):
    """Returns whether the checkout has the changes of the pull request."""
    if os.environ.get("GITHUB_EVENT_NAME") != "pull_request_target":
        return True
    head, parents = head_and_parents()
    return pull["head"]["sha"] in [head, *parents]


def fetch(*args):
    return git("fetch", "--quiet", "--no-tags", *args) is not None


def base(pull):
    """Returns the commit that the changes start from, fetching it if necessary, or None if it cannot be fetched."""
    (head, parents), own, commit = head_and_parents(), pull.get("head", {}).get("sha"), pull["base"]["sha"]
    is_of_event = head == os.environ.get("GITHUB_SHA") and head != own
    if len(parents) == 2 and (is_of_event or parents[1] == own):
        # GitHub's merge commit, whose first parent is the current tip of the base branch.
        has_parent = git("cat-file", "-e", parents[0]) is not None or fetch("--depth=1", "origin", parents[0])
        return parents[0] if has_parent else None
    # What the base branch has gained since the merge base is no change of the pull request.
    if git("rev-parse", "--is-shallow-repository") == "true\n":
        fetch("--unshallow", "origin", commit, head)
    elif git("cat-file", "-e", commit) is None:
        fetch("origin", commit)
    return (git("merge-base", commit, "HEAD") or "").strip() or None


def diff_command(commit: str, args: list[str]) -> list[str]:
    """Returns the arguments that compare the deploys of the stacks which `check` gets with `args`."""
    return ["check", f"--changes-since={commit}", *(["--new"] if is_only_new() else []), *args]


def annotate(program):
    """Prints the annotations, and returns the exit code of `check`. GitHub shows only the first ten of each level."""
    def check(commit, **options):
        args = arguments([*([f"--new={commit}"] if commit else []), "--format", "github"])
        return subprocess.run([program, "check", *args], stdout=subprocess.PIPE, env=environment(), **options)

    pull, before = pull_request(), event().get("before", "")
    if is_only_new() and not pull and before.strip("0"):
        pull = {"base": {"sha": before}}
    commit = pull and base(pull)
    if is_only_new() and not commit:
        print("::warning::swarm-plan has no commit to compare with, so all findings count", flush=True)
    done = check(commit if is_only_new() else None)
    lines = done.stdout.splitlines(keepends=True)
    if lines and commit and not is_only_new():
        new = set(check(commit, stderr=subprocess.DEVNULL).stdout.splitlines(keepends=True))
        lines.sort(key=lambda it: it not in new)
    sys.stdout.buffer.writelines(lines)
    return done.returncode


def added(program, commit, args):
    """Returns the JSON report of what the files add to a commit, or None if `check` fails."""
    command = [program, "check", f"--new={commit}", *args, "--format", "json"]
    done = subprocess.run(command, capture_output=True, env=environment())
    return json.loads(done.stdout) if done.returncode < 2 else None


def main():
    if sys.argv[1] == "--annotate":
        return annotate(sys.argv[2])
    program, *args = sys.argv[1:]
    pull = pull_request()
    if not pull:
        return 0
    if not is_checked_out(pull):
        print(f"::error::{NOT_CHECKED_OUT}")
        return 2
    args, commit = arguments(args), base(pull)
    if not commit:
        print("::warning::swarm-plan cannot fetch the base of the pull request, so its changes were not checked")
        return 0
    # The report quotes the stack files, which must not issue commands to the runner.
    token = os.urandom(16).hex()
    print(f"::stop-commands::{token}", flush=True)
    code = subprocess.run([program, *diff_command(commit, args)], env=environment()).returncode
    print(f"::{token}::")
    if code == 1:
        print("::error::a deploy of this pull request would fail; the log of this step shows where")
    return code


if __name__ == "__main__":
    sys.exit(main())
