#!/usr/bin/env python3
"""Posts the report of `check --gate` as a pull request comment. Later runs update the comment.

Usage: comment.py REPORTS FOLDER, in a GitHub Actions step with TOKEN set. FOLDER only
distinguishes the comments of different steps. If the comment cannot be posted, the job summary explains why.
That is not the pull request's fault, so it does not fail the job.
"""
import hashlib
import json
import os
import sys
import urllib.error
import urllib.parse
import urllib.request
from pathlib import Path

from isolated import written_arguments

API = os.environ.get("GITHUB_API_URL", "https://api.github.com")
REPOSITORY = os.environ.get("GITHUB_REPOSITORY", "")
TOKEN = os.environ.get("TOKEN", "")

FAILED = "### ❌ swarm-plan could not check this pull request\n\nThe log of the job says why.\n"


def tell(text):
    """Appends text to the job summary. Does nothing if there is no summary file."""
    with open(os.environ.get("GITHUB_STEP_SUMMARY") or os.devnull, "a", encoding="utf-8") as summary:
        summary.write(text + "\n")


def call(method, path, body=None):
    """Sends a request to the repository's GitHub API, and returns the parsed response."""
    headers = {"Accept": "application/vnd.github+json", "Authorization": f"Bearer {TOKEN}",
               "Content-Type": "application/json"}
    data = None if body is None else json.dumps({"body": body}).encode()
    request = urllib.request.Request(f"{API}/repos/{REPOSITORY}/{path}", data, headers, method=method)
    with urllib.request.urlopen(request, timeout=30) as answer:
        return json.load(answer)


def write(number, mark, text, may_create):
    """Updates the comment that starts with `mark`, or creates it if it `may_create` one."""
    for page in range(1, 50):
        comments = call("GET", f"issues/{number}/comments?per_page=100&page={page}")
        for it in comments:
            if (it["body"] or "").startswith(mark):
                return it["body"] == text or call("PATCH", f"issues/comments/{it['id']}", text)
        if len(comments) < 100:
            break
    return may_create and call("POST", f"issues/{number}/comments", text)


def mark_of(folder):
    """Returns the first line of the comment, which tells it from those of other jobs and other arguments."""
    job = [os.environ.get(it, "") for it in ("GITHUB_WORKFLOW", "GITHUB_JOB", "SWARM_PLAN_MATRIX")]
    identity = [*job, *written_arguments()]
    digest = " " + hashlib.sha256(json.dumps(identity).encode()).hexdigest()[:12] if any(identity) else ""
    # The directory name is percent-encoded so that it cannot close the HTML comment.
    return f"<!-- swarm-plan {urllib.parse.quote(folder)}{digest} -->\n"


def main():
    reports, mark = Path(sys.argv[1]), mark_of(sys.argv[2])
    pull = json.loads(Path(os.environ["GITHUB_EVENT_PATH"]).read_bytes()).get("pull_request")
    if not pull:
        return
    report = reports / "comment.md"
    text = report.read_text(encoding="utf-8") if report.exists() else FAILED
    try:
        write(pull["number"], mark, mark + text, not report.exists() or (reports / "touched").exists())
    except urllib.error.HTTPError as error:
        why = "On a pull request from a fork, GitHub gives no token that may write. " if error.code in (401, 403, 404) else ""
        tell(f"swarm-plan could not write its comment: GitHub answered {error.code}. {why}"
             "Otherwise, the job needs `permissions: {pull-requests: write}`.")
    except (OSError, ValueError) as error:
        tell(f"swarm-plan could not write its comment: {error}")


main()
