#!/usr/bin/env python3
"""repository.py PROGRAM CASE: builds the repository of a case whose `case.json` has `stacks`, and runs `check`, `diff` and `lsp`."""
import json
import os
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Any

from language_server import LanguageServer

HERE = os.path.dirname(os.path.abspath(__file__))
CHANGES = {"create", "restart", "in_place", "scale", "delete", "fails"}


def run(binary, repo, *args):
    env = {"PATH": os.environ["PATH"], "HOME": os.path.dirname(repo), "NO_COLOR": "1"}
    got = subprocess.run([binary, *args], cwd=repo, env=env, capture_output=True, text=True, timeout=60)
    said = (got.stderr.strip() or "no message").split("\n")[0]
    if got.returncode not in (0, 1):
        raise Wrong(f"{args[0]} exits {got.returncode}: {said}")
    try:
        return json.loads(got.stdout)
    except ValueError:
        raise Wrong(f"{args[0]} exits {got.returncode} and prints no JSON: {said}") from None


class Wrong(Exception):
    pass


def clean(path):
    return os.path.normpath(path).replace(os.sep, "/")


def check(case, report):
    """What is wrong with a report of `check`, in words."""
    wrong = []
    want = {tuple(it["files"]) for it in case["stacks"]}
    files = {file for stack in want for file in stack}
    seen = {clean(it["path"]) for it in report["findings"]}
    # Every deployed file has a key that Swarm ignores, so a checked one has a finding.
    wrong += [f"not checked: {it}" for it in sorted(files - seen)]
    if "apart" in case:  # nothing says how the files combine, so any grouping will do that keeps these apart
        groups = [{clean(file) for file in it["files"]} for it in report["stacks"]]
        wrong += [f"merged: {' + '.join(it)}" for it in case["apart"] if any(set(it) <= group for group in groups)]
        files |= seen
    elif "stacks" in report:  # the report names what it checked
        got = {tuple(clean(file) for file in it["files"]) for it in report["stacks"]}
        wrong += [f"not checked: {' + '.join(it)}" for it in sorted(want - got)]
        wrong += [f"no stack: {' + '.join(it)}" for it in sorted(got - want)]
    else:
        wrong += [f"no stack: {it}" for it in sorted(seen & set(case["not_stacks"]))]
        count = report["summary"]["stacks"]
        if not wrong and not len(want) <= count <= len(case["stacks"]):
            wrong.append(f"{count} stacks checked, {len(want)} deployed")
    for it in report["findings"]:
        if it["severity"] == "error" and clean(it["path"]) in files:
            wrong.append(f"false error: {it['rule']} in {clean(it['path'])}:{it['range']['start']['line']}")
    return wrong


def details(case: dict[str, Any], report: dict[str, Any], repo: Path) -> list[str]:
    """What else is wrong for a case that is `exact`: names, env files, and errors in any file."""
    def stacks(value: dict[str, Any]) -> set[tuple[str, tuple[str, ...], tuple[str, ...]]]:
        # Some env files exist only on the server.
        return {(it["name"], tuple(it["files"]), tuple(file for file in it["env_files"] if (repo / file).exists()))
                for it in value["stacks"]}

    wrong = [f"false error: {it['rule']} in {it['path']}" for it in report["findings"] if it["severity"] == "error"]
    if stacks(report) != stacks(case):
        wrong.append(f"the stacks are {stacks(report)}, not {stacks(case)}")
    return wrong


def editor(binary: str, report: dict[str, Any], repo: Path) -> list[str]:
    """The YAML files in which the language server shows other findings than `check`."""
    wrong = []
    with LanguageServer(binary, repo, {"textDocument": {"diagnostic": {}}}) as server:
        for path in sorted(it for it in repo.rglob("*") if it.suffix in (".yml", ".yaml")):
            name = path.relative_to(repo).as_posix()
            items = server.ask("textDocument/diagnostic", server.open(path, path.read_text("utf-8")))["items"]
            shown = {(it["range"]["start"]["line"] + 1, it["code"]) for it in items}
            want = {(it["range"]["start"]["line"], it["rule"]) for it in report["findings"] if it["path"] == name}
            if not any(name in it["files"] for it in report["stacks"]):
                shown.discard((1, "not-checked"))  # The hint that a file belongs to no stack is no finding.
            if shown != want:
                wrong.append(f"lsp: {name} has {sorted(shown)}, not {sorted(want)}")
    return wrong


def services(value):
    """The services of a report of `diff`, wherever they stand in it: name and outcome."""
    if isinstance(value, list):
        return [found for it in value for found in services(it)]
    if not isinstance(value, dict):
        return []
    if value.get("object") == "service" and "outcome" in value:
        return [(value["name"], value["outcome"])]
    return [found for it in value.values() for found in services(it)]


def diff(case, report):
    wrong, rest = [], dict(services(report))
    for name, want in case["diff"]["services"].items():
        full = next((it for it in rest if it == name or it.endswith("_" + name)), None)
        got = rest.pop(full, None)
        if case.get("exact"):
            right = got == want
        elif want == "left":  # it runs on, and the report has to say so
            right = got is not None and got not in CHANGES
        else:
            right = (got or "none") == want
        if not right:
            wrong.append(f"diff: {name} is {got or 'not named'}, not {want}")
    return wrong + [f"diff: {name} is {got}" for name, got in rest.items() if got in CHANGES or case.get("exact")]


def score(binary, folder):
    with open(os.path.join(folder, "case.json"), encoding="utf-8") as file:
        case = json.load(file)
    wrong = []
    with tempfile.TemporaryDirectory() as temporary:
        repo = os.path.join(temporary, "repository")
        subprocess.run(["sh", os.path.join(HERE, "history.sh"), folder, repo], check=True)
        try:
            report = run(binary, repo, "check", "--format", "json")
            wrong += check(case, report)
            if case.get("exact"):
                wrong += details(case, report, Path(repo)) + editor(binary, report, Path(repo).resolve())
        except Wrong as it:
            wrong.append(str(it))
        if "diff" in case:
            try:
                wrong += diff(case, run(binary, repo, "diff", "--git", case["diff"]["from"], "--format", "json"))
            except Wrong as it:
                wrong.append(str(it))
    return wrong


if len(sys.argv) != 3:
    sys.exit(__doc__)
sys.exit("\n".join(score(os.path.abspath(sys.argv[1]), sys.argv[2])) or None)
