#!/usr/bin/env python3
"""Fails if a deploy of the stacks that a pull request changes would fail.

Usage: changes.py SWARM-PLAN [ARGUMENTS OF CHECK...], in a GitHub Actions step. Other events have no base, and pass.
"""
import json
import os
import subprocess
import sys

from isolated import environment

# The options of `check` that take a value, and those that `diff` has too.
WITH_VALUE = {"--baseline", "--color", "--fail-on", "--format", "--ignore", "--preset", "--select", "--show"}
SHARED_WITH_VALUE = {"-c", "--compose-file", "-s", "--stack", "-n", "--nodes", "--env-file", "--settings", "--docker",
                     "--resolve-image"}
SHARED = SHARED_WITH_VALUE | {"--images", "--prune", "--strict", "--with-registry-auth"}


def git(*args):
    done = subprocess.run(["git", *args], capture_output=True, text=True)
    return done.stdout if done.returncode == 0 else None


def pull_request():
    """Returns the pull request of the event that started the workflow, or None."""
    if "GITHUB_EVENT_PATH" not in os.environ:
        return None
    with open(os.environ["GITHUB_EVENT_PATH"], encoding="utf-8") as event:
        return json.load(event).get("pull_request")


def base(pull):
    """Returns the commit to compare with, fetching it if necessary, or None if it cannot be fetched."""
    commit = pull["base"]["sha"]
    if git("rev-parse", "HEAD") == os.environ.get("GITHUB_SHA", "") + "\n":
        # GitHub checks out a merge commit, whose first parent is the current tip of the base branch.
        parents = [it[7:] for it in (git("cat-file", "-p", "HEAD") or "").splitlines() if it.startswith("parent ")]
        commit = parents[0] if len(parents) == 2 else commit
    if git("cat-file", "-e", commit) is None and git("fetch", "--quiet", "--no-tags", "--depth=1", "origin", commit) is None:
        return None
    return commit


def diff_commands(commit, args):
    """Returns the arguments of `diff` for the stacks that `check` gets with `args`: one list for each path."""
    options, paths, words = [], [], iter(args)
    for word in words:
        if not word.startswith("-"):
            paths.append([word])
            continue
        value = [next(words, "")] if word in WITH_VALUE | SHARED_WITH_VALUE else []
        if word.partition("=")[0] in SHARED:
            options += [word, *value]
    return [["diff", "--git", commit, "--changed", *options, *path] for path in paths or [[]]]


def main():
    program, *args = sys.argv[1:]
    pull = pull_request()
    if not pull:
        return 0
    commit = base(pull)
    if not commit:
        print("::warning::swarm-plan cannot fetch the base of the pull request, so its changes were not checked")
        return 0
    # The report quotes the stack files, which must not issue commands to the runner.
    token = os.urandom(16).hex()
    print(f"::stop-commands::{token}", flush=True)
    codes = [subprocess.run([program, *it], env=environment()).returncode for it in diff_commands(commit, args)]
    print(f"::{token}::")
    if 1 in codes:
        print("::error::a deploy of this pull request would fail; the log of this step shows where")
    return max(codes)


if __name__ == "__main__":
    sys.exit(main())
