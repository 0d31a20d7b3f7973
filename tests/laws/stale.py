#!/usr/bin/env python3
"""stale.py SWARM-PLAN [--only WORD] [--one-in N]: does the deploy job tell a stale job from a revert?

The examples are those of revert.py, in both directions. A mock manager has run the newer commit for three hours, and has the
older one as its `PreviousSpec`. If the job stops going back after two days, it must also stop the job of the older commit now,
in each kind of clone. The other side is revert.py with real dates: a commit on top that takes back a harmful deploy passes,
unless going back does a harm of its own. Prints each wrong answer, the figure of each part, and `right N of M`.
"""

from __future__ import annotations

import os
import shutil
import subprocess
import sys
import tempfile
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

sys.dont_write_bytecode = True
HERE = Path(__file__).resolve().parent
sys.path.insert(0, str(HERE.parent / "cases/support"))
from mocks import Engine, Run, attempt, objects, timestamp

import agree
import job
import revert

MINUTE, HOUR = 60, 3600
RECENT, LONG_AGO = 3 * HOUR, 48 * HOUR
# Like `actions/checkout`, each clone has `origin/main` at the job's commit. Only a full one has fetched the newer commit first.
FULL, CUT, SHALLOW = "full clone", "full clone without the newer commit", "shallow clone"
# Nobody has changed anything by hand, so these findings are no reason to stop.
BY_HAND = {"manual-change-overwritten", "scale-overwritten"}


def git(*words: str | Path, ago: float = 0) -> str:
    date = timestamp(ago)[:19] + "Z"
    done = subprocess.run(["git", "-c", "user.name=test", "-c", "user.email=test@example.org", *words], check=True, text=True,
                          capture_output=True, env=os.environ | {"GIT_AUTHOR_DATE": date, "GIT_COMMITTER_DATE": date})
    return done.stdout.strip()


def enter_empty(folder: Path) -> None:
    os.chdir(folder.parent)
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir()
    os.chdir(folder)


@dataclass(frozen=True)
class Commit:
    id: str
    files: agree.Files


def push(*versions: tuple[agree.Files, float]) -> list[Commit]:
    """Replaces the remote repository with one that has these versions, each committed so many seconds ago."""
    enter_empty(Path.home() / "origin")
    git("init", "-q", "-b", "main")
    commits: list[Commit] = []
    for files, ago in versions:
        agree.write_tree(Path.cwd(), files, commits[-1].files if commits else ())
        git("add", "-A")
        git("commit", "-q", "--allow-empty", "-m", "change", ago=ago)
        commits.append(Commit(git("rev-parse", "HEAD"), files))
    return commits


def check_out(commit: Commit, clone: str) -> None:
    """Every job has the same directory, because the paths of bind mounts depend on it."""
    enter_empty(Path.home() / "shop")
    git("init", "-q", "-b", "main")
    git("remote", "add", "origin", (Path.home() / "origin").as_uri())
    if clone == FULL:
        git("fetch", "-q", "origin", "+refs/heads/*:refs/remotes/origin/*")
    git("fetch", "-q", *["--depth=1"] * (clone == SHALLOW), "origin", f"+{commit.id}:refs/remotes/origin/main")
    git("checkout", "-q", "-B", "main", "origin/main")
    agree.write_tree(Path.cwd(), commit.files)  # The job also has the files that Git ignores.


def manager_of(commit: Commit) -> Engine | None:
    check_out(commit, CUT)
    return revert.start_manager()


def job_of(commit: Commit, clone: str, engine: Engine) -> Run:
    check_out(commit, clone)
    return attempt(revert.JOB, DOCKER_HOST=engine.host)


def rules_of(done: Run) -> set[str]:
    """The rules for which the job stops."""
    found = {it["rule"] for it in objects(done.report) if it.get("severity") in agree.LEVELS and "rule" in it} if done.code == 1 else set()
    return found or ({f"exit code {done.code}"} if done.code else set())


def set_dates(engine: Engine, ago: float) -> None:
    """The older commit was deployed 100 minutes before the newer one, and that so many seconds ago."""
    first, second = timestamp(ago + 100 * MINUTE), timestamp(ago)
    for service in engine.services:
        last = second if "PreviousSpec" in service else first
        service.update(CreatedAt=first, UpdatedAt=last)
        for task in (it for it in engine.tasks if it["ServiceID"] == service["ID"]):
            task.update(CreatedAt=last, UpdatedAt=last, Status=task["Status"] | {"Timestamp": last})


def answers(older: agree.Files, newer: agree.Files, is_example: bool) -> Iterator[tuple[str, str]]:
    """Each part that applies to two versions, with its fault or an empty text. `is_example` is the direction of revert.py."""
    def history(ago: float) -> list[tuple[agree.Files, float]]:
        return [(older, ago + 110 * MINUTE), (newer, ago + 10 * MINUTE)]

    first, second = push(*history(LONG_AGO))
    if not (earlier := manager_of(first)) or not (engine := manager_of(second)) or len(engine.services) != len(earlier.services):
        return
    revert.updated(engine, earlier)
    set_dates(engine, LONG_AGO)
    late = job_of(first, SHALLOW, engine)
    harms = rules_of(late) - BY_HAND if late.code == 1 else set()

    set_dates(engine, RECENT)
    if harms:
        first, _ = push(*history(RECENT))
        for clone in (FULL, CUT, SHALLOW):
            stale = job_of(first, clone, engine)
            fault = f"exits with {stale.code}" if stale.code != 1 else "only blames a manual change" if rules_of(stale) <= BY_HAND else ""
            yield f"stale job, {clone}", fault and f"{fault}, despite {', '.join(sorted(harms))}"

    if is_example:
        first, second, third = push(*history(RECENT), (older, 5 * MINUTE))
        set_dates(earlier, RECENT)
        harmful = job_of(second, CUT, earlier)
        if harmful.code != 1 or any(it.get("stops") or it.get("outcome") in ("fails", "rejected") for it in objects(harmful.report)):
            return
        if job_of(first, CUT, earlier).code:
            return
        for clone in (FULL, SHALLOW):
            # Without history, a number of replicas that was committed looks like one that was set by hand.
            excused = revert.HARMS_OF_A_REVERT | ({"scale-overwritten"} if clone == SHALLOW else set())
            rules = rules_of(job_of(third, clone, engine)) - excused
            yield f"revert, {clone}", f"is stopped for {', '.join(sorted(rules))}" * bool(rules)


def main() -> None:
    options = job.read_options(__doc__)
    right: Counter[str] = Counter()
    total: Counter[str] = Counter()
    with tempfile.TemporaryDirectory() as home:
        os.environ |= {"HOME": home, "DOCKER_HOST": f"unix://{home}/none.sock", "SWARM_PLAN": options.program}
        for change in filter(revert.is_fit, job.changes(options.program, options.only, options.one_in)):
            name, good, bad = change.name, revert.on_mock_nodes(change.before), revert.on_mock_nodes(change.after)
            for title, older, newer in ((name, good, bad), (f"{name} (reversed)", bad, good)):
                for part, fault in answers(older, newer, is_example=older is good):
                    right[part], total[part] = right[part] + (not fault), total[part] + 1
                    if fault:
                        print(f"{title}: {part}: {fault}", flush=True)
        os.chdir(HERE)
    for part in sorted(total):
        print(f"{part}: {right[part]} of {total[part]}")
    print(f"right {right.total()} of {total.total()}")
    sys.exit(not total or right != total)


if __name__ == "__main__":
    main()
