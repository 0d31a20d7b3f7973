#!/usr/bin/env python3
"""revert.py SWARM-PLAN [--only WORD] [--one-in N]: does the deploy job let a team take back a harmful deploy?

For each change of job.py that the job stops, someone deploys it anyway. A mock manager then runs the new version, and has the
earlier one as its `PreviousSpec`. The job must pass for the earlier files, unless going back does a harm of its own.
Changes that Docker rejects are left out. Prints each revert that the job stops, and `passed N of M`.
"""

from __future__ import annotations

import os
import re
import sys
import tempfile
from pathlib import Path

sys.dont_write_bytecode = True
HERE = Path(__file__).resolve().parent
sys.path.insert(0, str(HERE.parent / "cases/support"))
from mocks import Engine, Json, attempt, commit, objects, timestamp

import agree
import job

JOB = f"{job.JOB[1]} -s shop --format json"
# These rules are about a harm of going back itself: the new version has run and written data, or services restart once more.
HARMS_OF_A_REVERT = {
    "caller-restarts-without-database", "cluster-restarts-together", "data-left-behind", "image-major-jump", "orphaned-service",
    "port-held-by-another-service",
}
# One version of these examples could not run on the mock, or depends on the machine.
UNFIT = {"deploy-input-missing", "home-not-set", "image-major-jump", "invalid-dns-address", "service-name-unresolvable", "stop-grace-over-minute"}


def on_mock_nodes(files: agree.Files) -> agree.Files:
    """The examples name nodes that the mock doesn't have."""
    return {name: re.sub(rb"(node\.hostname ?== ?)(?!birch)[\w-]+", rb"\1cedar", it) for name, it in files.items()}


def start_manager() -> Engine | None:
    specs = attempt("specs -s shop --show-secrets")
    if specs.code:
        return None
    engine = Engine()
    job.hold(engine, specs.report)
    return engine


def updated(engine: Engine, earlier: Engine) -> None:
    """Gives each changed service its earlier spec, and keeps what a deploy never removes or updates."""
    before: dict[str, Json] = {it["Spec"]["Name"]: it["Spec"] for it in earlier.services}
    for service in engine.services:
        if (spec := before.get(service["Spec"]["Name"])) and spec != service["Spec"]:
            service.update(PreviousSpec=spec, UpdatedAt=timestamp(120))
    for kept, left, key in ((engine.networks, earlier.networks, "Id"), (engine.secrets, earlier.secrets, "ID"), (engine.configs, earlier.configs, "ID")):
        kept[:] = [*left, *(it for it in kept if all(it[key] != other[key] for other in left))]


def is_fit(change: agree.Change) -> bool:
    """Whether both versions of a change can run on the mock, as one stack."""
    return change.name not in UNFIT and "blog.yml" not in change.before | change.after and b"node.labels" not in change.before["stack.yml"]


def blocking_rules(change: agree.Change) -> set[str] | None:
    """Deploys a change in spite of the job, and returns the rules that wrongly stop its revert. `None` if it cannot test the law."""
    before, after = on_mock_nodes(change.before), on_mock_nodes(change.after)
    os.chdir(tempfile.mkdtemp(dir=Path.home()))
    agree.write_tree(Path.cwd(), before)
    commit()
    if not (earlier := start_manager()) or attempt(JOB).code:
        return None

    agree.write_tree(Path.cwd(), after, before)
    commit()
    harmful = attempt(JOB)
    if harmful.code != 1 or any(it.get("stops") or it.get("outcome") in ("fails", "rejected") for it in objects(harmful.report)):
        return None
    if not (engine := start_manager()) or len(engine.services) != len(earlier.services):
        return None
    updated(engine, earlier)

    agree.write_tree(Path.cwd(), before, after)
    commit()
    revert = attempt(JOB)
    if revert.code == 0:
        return set()
    found = objects(revert.report) if revert.code == 1 else []
    rules = {it["rule"] for it in found if it.get("severity") in agree.LEVELS and "rule" in it}
    return (rules or {f"exit code {revert.code}"}) - HARMS_OF_A_REVERT


def main() -> None:
    options = job.read_options(__doc__)
    passed = total = 0
    with tempfile.TemporaryDirectory() as home:
        os.environ |= {"HOME": home, "DOCKER_HOST": f"unix://{home}/none.sock", "SWARM_PLAN": options.program}
        for change in filter(is_fit, job.changes(options.program, options.only, options.one_in)):
            rules = blocking_rules(change)
            total += rules is not None
            passed += rules == set()
            if rules:
                print(f"{change.name}: the job stops its revert, for {', '.join(sorted(rules))}", flush=True)
        os.chdir(HERE)
    print(f"passed {passed} of {total}")
    sys.exit(not total or passed < total)


if __name__ == "__main__":
    main()
