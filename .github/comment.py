#!/usr/bin/env python3
"""Posts the findings and the stack diff as one pull request comment. Later runs update the comment.

Usage: comment.py SWARM-PLAN FOLDER [ARGUMENTS OF CHECK...], in a GitHub Actions step with TOKEN set. FOLDER only
distinguishes the comments of different steps. If the comment cannot be posted, the job summary explains why.
That is not the pull request's fault, so it does not fail the job.
"""
import json
import os
import subprocess
import sys
import urllib.error
import urllib.parse
import urllib.request

from isolated import environment

MOST = 65_000  # GitHub limits a comment to 65,536 characters.
API = os.environ.get("GITHUB_API_URL", "https://api.github.com")
REPOSITORY = os.environ.get("GITHUB_REPOSITORY", "")
# Removed from the environment, so that no other program inherits it.
TOKEN = os.environ.pop("TOKEN", "")


def tell(text):
    """Appends text to the job summary. Does nothing if there is no summary file."""
    with open(os.environ.get("GITHUB_STEP_SUMMARY") or os.devnull, "a", encoding="utf-8") as summary:
        summary.write(text + "\n")


def git(*args):
    done = subprocess.run(["git", *args], capture_output=True, text=True)
    return done.stdout if done.returncode == 0 else None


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


def report(program, *args):
    """Returns the Markdown output of a swarm-plan command, or None if it cannot run. Its errors go to the log."""
    done = subprocess.run([program, *args, "--format", "markdown"], stdout=subprocess.PIPE, env=environment())
    return done.stdout.decode() if done.returncode < 2 else None


def fitting(parts):
    """Joins the parts within GitHub's size limit. Drops `<details>` blocks from the end first, then truncates."""
    hint = "\nThe details are in the job's summary.\n"
    for whole in range(len(parts), -1, -1):
        short = [it.split("\n<details>")[0] + hint if "\n<details>" in it else it for it in parts[whole:]]
        text = "\n".join(parts[:whole] + short)
        if len(text) <= MOST:
            return text
    return text[: text.rindex("\n", 0, MOST - len(hint))] + "\n" + hint


def call(method, path, body=None):
    """Sends a request to the repository's GitHub API, and returns the parsed response."""
    headers = {"Accept": "application/vnd.github+json", "Authorization": f"Bearer {TOKEN}"}
    data = None if body is None else json.dumps({"body": body}).encode()
    request = urllib.request.Request(f"{API}/repos/{REPOSITORY}/{path}", data, headers, method=method)
    with urllib.request.urlopen(request, timeout=30) as answer:
        return json.load(answer)


def write(number, mark, text):
    """Updates the comment that starts with `mark`, or creates it."""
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
    # The directory name is percent-encoded so that it cannot close the HTML comment.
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
