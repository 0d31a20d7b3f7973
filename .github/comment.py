#!/usr/bin/env python3
"""Posts the findings and the stack diff as one pull request comment. Later runs update the comment.

Usage: comment.py SWARM-PLAN FOLDER [ARGUMENTS OF CHECK...], in a GitHub Actions step with TOKEN set. FOLDER only
distinguishes the comments of different steps. If the comment cannot be posted, the job summary explains why.
That is not the pull request's fault, so it does not fail the job.
"""
import hashlib
import json
import os
import re
import subprocess
import sys
import urllib.error
import urllib.parse
import urllib.request

from changes import NOT_CHECKED_OUT, added, base, diff_command, is_checked_out, is_only_new, pull_request
from isolated import arguments, environment, written_arguments

MOST = 65_000  # GitHub limits a comment to 65,536 characters.
API = os.environ.get("GITHUB_API_URL", "https://api.github.com")
REPOSITORY = os.environ.get("GITHUB_REPOSITORY", "")
# Removed from the environment, so that no other program inherits it.
TOKEN = os.environ.pop("TOKEN", "")

FAILED = "### ❌ swarm-plan could not check this pull request\n\nThe log of the job says why.\n"
NOT_COMPARED = ("### ⚠️ swarm-plan could not compare this pull request with its base\n\n"
                "What a deploy would change was not checked. The job must be able to fetch the base.\n")


def tell(text):
    """Appends text to the job summary. Does nothing if there is no summary file."""
    with open(os.environ.get("GITHUB_STEP_SUMMARY") or os.devnull, "a", encoding="utf-8") as summary:
        summary.write(text + "\n")


def report(program, title, *args):
    """Returns the exit code, the title and the Markdown of a swarm-plan command. Its errors go to the log."""
    done = subprocess.run([program, *args, "--format", "markdown"], stdout=subprocess.PIPE, env=environment())
    return done.returncode, title, done.stdout.decode() if done.returncode < 2 else ""


def under_one_verdict(reports):
    """Returns the texts of the reports. The worst comes first, and only its heading has a sign."""
    def rank(report):
        code, _, text = report
        return -code, [not text.startswith(f"### {sign}") for sign in ("❌", "⚠️")]

    reports = sorted((it for it in reports if it[2]), key=rank)
    rest = [re.sub(r"\A### \S+ ", f"**{title}:** ", text) for _, title, text in reports[1:]]
    return [it[2] for it in reports[:1]] + rest


def collapsed(check):
    """Returns the verdict of a check that passes, and collapses its table. The changes already show what is new."""
    verdict, _, rest = check.partition("\n")
    rest = re.sub(r"(?ms)^<details>.*?^</details>\n+", "", rest).strip()
    return f"{verdict}\n\n<details><summary>Details</summary>\n\n{rest}\n\n</details>\n" if rest else verdict + "\n"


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


def mark_of(folder, args):
    """Returns the first line of the comment, which tells it from those of other jobs and other arguments."""
    job = [os.environ.get(it, "") for it in ("GITHUB_WORKFLOW", "GITHUB_JOB", "SWARM_PLAN_MATRIX")]
    identity = [*job, *written_arguments(), *args]
    digest = " " + hashlib.sha256(json.dumps(identity).encode()).hexdigest()[:12] if any(identity) else ""
    # The directory name is percent-encoded so that it cannot close the HTML comment.
    return f"<!-- swarm-plan {urllib.parse.quote(folder)}{digest} -->\n"


def is_touched(new, changes):
    """Returns whether a pull request has to do with a stack, from the report of `check --new` and those of `diff`."""
    return not new or bool(new["stacks"] or new["not_checked"]) or any(not it[2].startswith("### ✅") for it in changes)


def main():
    program, folder, *args = sys.argv[1:]
    pull = pull_request()
    if not pull:
        return tell("swarm-plan writes its comment only in workflows `on: pull_request`.")
    if not is_checked_out(pull):
        return tell(NOT_CHECKED_OUT)
    mark, args, commit = mark_of(folder, args), arguments(args), base(pull)
    changes = [report(program, "Changes", *diff_command(commit, args))] if commit else []
    code, title, check = report(program, "Check", "check", *([f"--new={commit}"] if commit and is_only_new() else []), *args)
    reports = [*changes, (code, title, check)]
    trouble = FAILED if any(it[0] > 1 for it in reports) else None if commit else NOT_COMPARED
    if trouble:
        reports.insert(0, (2, "", trouble))
    parts = under_one_verdict(reports)
    tell("\n".join(parts))
    if code == 0 and not trouble:
        # Warnings that the pull request does not add are not its verdict.
        short = re.sub(r"\A### \S+ ", f"**{title}:** ", collapsed(check))
        parts = [*under_one_verdict(changes), short]
    try:
        write(pull["number"], mark, mark + fitting(parts), trouble or is_touched(added(program, commit, args), changes))
    except urllib.error.HTTPError as error:
        why = "On a pull request from a fork, GitHub gives no token that may write. " if error.code in (401, 403, 404) else ""
        tell(f"swarm-plan could not write its comment: GitHub answered {error.code}. {why}"
             "Otherwise, the job needs `permissions: {pull-requests: write}`.")
    except (OSError, ValueError) as error:
        tell(f"swarm-plan could not write its comment: {error}")


main()
