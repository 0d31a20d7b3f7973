"""Runs the program in a temporary repository, and reads its reports."""
from __future__ import annotations

import json
import os
import re
import subprocess
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path
from random import Random
from typing import Any

from support.faults import EXTRA
from support.world import Files, Tree, World, draw, hide, merged

# The command of the hook. Without paths, it asks Git for the changed files.
HOOK = "check --new --changed"


class Broken(Exception):
    """The program breaks a law."""


class Redraw(Exception):
    """Docker refuses the drawn repository, for example for a variable in a key that takes only numbers."""


@dataclass
class Trial:
    program: str
    root: Path
    rng: Random
    world: World | None = None

    def env(self) -> dict[str, str]:
        return {"PATH": os.environ["PATH"], "HOME": str(self.root.parent), "NO_COLOR": "1",
                "DOCKER_HOST": f"unix://{self.root.parent}/none.sock"}

    def run(self, *words: str, variables: dict[str, str] | None = None, within: str = ".",
            piped: str = "") -> subprocess.CompletedProcess[str]:
        return subprocess.run(words, cwd=self.root / within, env=self.env() | (variables or {}), input=piped,
                              capture_output=True, text=True, timeout=120, check=False)

    def write(self, files: Mapping[str, str | None]) -> None:
        for path, text in files.items():
            (self.root / path).parent.mkdir(parents=True, exist_ok=True)
            (self.root / path).unlink() if text is None else (self.root / path).write_text(text)

    def show(self, world: World) -> None:
        self.world = world
        self.write(world.files())

    def commit(self, world: World) -> None:
        """Commits a world, after Docker has accepted each of its stacks with the values of the deploy."""
        self.world, files = world, world.files()
        for mark, value in world.marks.items():
            files |= {path: files[path].replace(mark, value) for path in world.documents}
        self.write(files)
        for stack in world.stacks:
            options = [word for path in stack.files for word in ("-c", path)]
            if self.run("docker", "stack", "config", *options, variables=world.variables).returncode:
                raise Redraw
        self.show(world)
        self.commit_files()

    def commit_files(self) -> None:
        for words in ("init -q -b main", "add -A", "-c user.name=a -c user.email=a@example.org commit -q -m change"):
            self.run("git", *words.split())

    def expect(self, code: int, line: str) -> str:
        done = self.run(self.program, *line.split())
        if done.returncode != code:
            reason = verdict_line(done.stdout) or done.stderr.partition("\n")[0]
            raise Broken(f"`{line}` exits with {done.returncode}, not {code}: {reason}")
        return done.stdout

    def hook(self, code: int) -> str:
        """Stages everything, and runs the command of the pre-commit hook."""
        self.run("git", "add", "-A")
        files = self.run("git", "diff", "--staged", "--name-only").stdout.split()
        return self.expect(code, " ".join(["check", "--new", "--changed", *files]))

    def findings(self, *levels: str) -> list[dict[str, Any]]:
        done = self.run(self.program, "check", "--format", "json")
        if done.returncode not in (0, 1):
            raise Broken(f"`check` gives no report: {done.stderr.strip()}")
        return [it for it in json.loads(done.stdout)["findings"] if it["severity"] in levels]

    def report(self, line: str, within: str = ".", piped: str = "") -> tuple[int, Tree]:
        """The exit code and the JSON of a command. There may be no JSON for a file that Docker refuses."""
        done = self.run(self.program, *line.split(), "--format", "json", within=within, piped=piped)
        return done.returncode, json.loads(done.stdout or "{}")

    def stage(self, before: Files, after: Files) -> None:
        self.write(dict.fromkeys(before) | after)
        self.run("git", "add", "-A")

    def start_again(self, before: Files, after: Files) -> None:
        """Stages a change in a new history. For `--keep`, the first change stays as the last commit of `main`."""
        self.commit_files()
        self.run("git", "switch", "-q", "--orphan", "again")
        self.write(before)
        self.commit_files()
        self.stage(before, after)

    def start(self, layout: str | None = None, unknown: int = 4) -> World:
        """Commits a valid repository with up to this many unknown values, and returns a copy to edit."""
        world = draw(self.rng, layout)
        hide(world, self.rng, self.rng.randint(0, unknown))
        self.commit(world)
        return world.copy()

    def add_service(self, world: World, keys: Tree, path: str | None = None) -> str:
        """Adds the service `extra` to a stack file, and returns the path of that file."""
        path = path or self.rng.choice(sorted(world.documents))
        world.documents[path]["services"]["extra"] = merged(EXTRA, keys)
        self.show(world)
        return path


def verdict_line(report: str) -> str:
    """The verdict, which is the heading of a report in Markdown, and its last line with a symbol in a terminal."""
    headings = re.findall(r"^#+ (.*)", report, re.MULTILINE)
    lines = re.findall(r"^[✓?!✗] .*(?:\n .*)*", report, re.MULTILINE)
    return " ".join(next(iter([*headings, *reversed(lines)]), "").split())


def diffs(report: Tree) -> list[Tree]:
    """The part for each stack in the JSON of `diff`, which has one form for a single stack and one for several."""
    if report.get("schema") == "swarm-plan/diffs/1":
        return [it["diff"] for it in report["stacks"] if it.get("diff")]
    return [report] if report.get("schema") == "swarm-plan/diff/1" else []


def rules_in(report: Tree) -> list[str]:
    """The errors and warnings in the JSON of a command, each as its severity and rule."""
    findings = [it for part in (report, *diffs(report)) for it in part.get("findings", [])]
    return sorted({f"{it['severity']} {it['rule']}" for it in findings if it["severity"] in ("error", "warning")})
