#!/usr/bin/env python3
"""Writes the findings, and what a deploy changes, into one comment on the pull request. Later runs update it.

Usage: comment.py SWARM-PLAN FOLDER [ARGUMENTS OF CHECK...], in a step of GitHub Actions with TOKEN. FOLDER only
tells the comments of several steps apart. Whatever stands in the way is told in the job's summary: it is not
the pull request's fault, so it never ends the job.
"""
import json
import os
import subprocess
import sys
import urllib.error
import urllib.parse
import urllib.request

from isolated import environment

MOST = 65_000  # GitHub takes 65,536 characters.
API = os.environ.get("GITHUB_API_URL", "https://api.github.com")
REPOSITORY = os.environ.get("GITHUB_REPOSITORY", "")
# Removed from the environment, so that no other program inherits it.
TOKEN = os.environ.pop("TOKEN", "")


def tell(text):
    """Adds to the job's summary, and to its log where there is none."""
    with open(os.environ.get("GITHUB_STEP_SUMMARY") or os.devnull, "a", encoding="utf-8") as summary:
        summary.write(text + "\n")


def git(*args):
    done = subprocess.run(["git", *args], capture_output=True, text=True)
    return done.stdout if done.returncode == 0 else None


def base(pull):
    """The commit to compare with, fetched where the checkout does not have it; none where it cannot be had."""
    commit = pull["base"]["sha"]
    if git("rev-parse", "HEAD") == os.environ.get("GITHUB_SHA", "") + "\n":
        # GitHub checks out a merge: its first parent is the branch as it is now.
        parents = [it[7:] for it in (git("cat-file", "-p", "HEAD") or "").splitlines() if it.startswith("parent ")]
        commit = parents[0] if len(parents) == 2 else commit
    if git("cat-file", "-e", commit) is None and git("fetch", "--quiet", "--no-tags", "--depth=1", "origin", commit) is None:
        return None
    return commit


def report(program, *args):
    """What swarm-plan writes for a comment; none where it cannot do its work, which it says in the log."""
    done = subprocess.run([program, *args, "--format", "markdown"], stdout=subprocess.PIPE, env=environment())
    return done.stdout.decode() if done.returncode < 2 else None


def fitting(parts):
    """The parts as one text that GitHub takes: without the folded details of the last ones if need be."""
    hint = "\nThe details are in the job's summary.\n"
    for whole in range(len(parts), -1, -1):
        short = [it.split("\n<details>")[0] + hint if "\n<details>" in it else it for it in parts[whole:]]
        text = "\n".join(parts[:whole] + short)
        if len(text) <= MOST:
            return text
    return text[: text.rindex("\n", 0, MOST - len(hint))] + "\n" + hint


def call(method, path, body=None):
    """Asks GitHub's API."""
    headers = {"Accept": "application/vnd.github+json", "Authorization": f"Bearer {TOKEN}"}
    data = None if body is None else json.dumps({"body": body}).encode()
    request = urllib.request.Request(f"{API}/repos/{REPOSITORY}/{path}", data, headers, method=method)
    with urllib.request.urlopen(request, timeout=30) as answer:
        return json.load(answer)


def write(number, mark, text):
    """Updates the comment that begins with the mark, or makes it."""
    for page in range(1, 50):
        comments = call("GET", f"issues/{number}/comments?per_page=100&page={page}")
        for it in comments:
            if (it["body"] or "").startswith(mark):
                return it["body"] == text or call("PATCH", f"issues/comments/{it['id']}", text)
        if len(comments) < 100:
            break
    return call("POST", f"issues/{number}/comments", text)


def main():
    program, folder, *args = sys.argv[1:]
    with open(os.environ["GITHUB_EVENT_PATH"], encoding="utf-8") as event:
        pull = json.load(event).get("pull_request")
    if not pull:
        return tell("swarm-plan writes its comment only in workflows `on: pull_request`.")
    parts = [report(program, "check", *args)]
    commit = base(pull)
    images = [it for it in args if it == "--images"]
    parts.append(report(program, "diff", "--git", commit, *images) if commit else None)
    parts = [it for it in parts if it]
    if not parts:
        return tell("swarm-plan has nothing to write into its comment; the job's log says why.")
    tell("\n".join(parts))
    # A name cannot end the comment in which it stands.
    mark = f"<!-- swarm-plan {urllib.parse.quote(folder)} -->\n"
    try:
        write(pull["number"], mark, mark + fitting(parts))
    except urllib.error.HTTPError as error:
        why = "On a pull request from a fork, GitHub gives no token that may write. " if error.code in (401, 403, 404) else ""
        tell(f"swarm-plan could not write its comment: GitHub answered {error.code}. {why}"
             "Otherwise, the job needs `permissions: {pull-requests: write}`.")
    except (OSError, ValueError) as error:
        tell(f"swarm-plan could not write its comment: {error}")


main()
