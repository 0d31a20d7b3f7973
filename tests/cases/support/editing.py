"""Helpers for the cases that use the editor in `editor.py`."""
import atexit
import os
import subprocess
import sys
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any

from editor import Editor, Json

DEPLOY = "docker stack deploy -c stack.yml shop\n"
WEB = "services:\n  web:\n    image: example/web:1.4\n"


def git(words: str) -> None:
    subprocess.run(["git", "-c", "user.name=test", "-c", "user.email=test@example.org", *words.split()], check=True, capture_output=True)


def commit(files: dict[str, str]) -> None:
    for name, text in files.items():
        Path(name).parent.mkdir(parents=True, exist_ok=True)
        Path(name).write_text(text)
    for words in "init -b main", "add -A", "commit --allow-empty -m files":
        git(words)


def soon(read: Callable[[], Any], wanted: Any) -> None:
    """Waits until `read` returns what is wanted."""
    end = time.monotonic() + 30
    while (found := read()) != wanted:
        assert time.monotonic() < end, f"{found}, not {wanted}"
        time.sleep(0.05)


class Window(Editor):
    """An editor with one open file."""

    def __init__(self, name: str = "stack.yml", can_pull: bool = True, folder: str = ".", options: Json | None = None) -> None:
        super().__init__(sys.argv[1], Path(folder).resolve(), dict(os.environ), can_pull, options)
        atexit.register(self.close)
        self.path = self.root / name
        self.document = {"uri": self.path.as_uri()}
        self.open(name)

    def about(self, method: str, **params: Any) -> Any:
        return self.ask(f"textDocument/{method}", textDocument=self.document, **params)

    def diagnostics(self) -> list[Json]:
        return self.about("diagnostic")["items"] if self.pulls else self.pushed.get(self.document["uri"], [])

    def rules(self, severity: int = 1) -> list[str]:
        return [it["code"] for it in self.diagnostics() if it["severity"] == severity]

    def lenses(self) -> dict[int, str]:
        """The titles by their lines, which start at 1."""
        return {it["range"]["start"]["line"] + 1: it["command"]["title"] for it in self.about("codeLens")}

    def at(self, word: str) -> Json:
        """The position of the last occurrence of a word."""
        lines = self.path.read_text().rpartition(word)[0].split("\n")
        return {"line": len(lines) - 1, "character": len(lines[-1])}

    def actions(self, word: str) -> dict[str, bool]:
        """The titles of the code actions, each with whether it is preferred."""
        found = self.about("codeAction", range={"start": self.at(word), "end": self.at(word)}, context={"diagnostics": []})
        return {it["title"]: it.get("isPreferred", False) for it in found}

    def rename(self, word: str, name: str) -> str:
        """Saves the edits of a rename. Returns the new text of the open file, or the reason for a refusal."""
        answer = self.about("rename", position=self.at(word), newName=name)
        for uri, edits in answer.get("changes", {}).items():
            path = Path(uri.removeprefix("file://"))
            lines = path.read_text().split("\n")
            for it in reversed(edits):
                start, end = it["range"]["start"], it["range"]["end"]
                new = lines[start["line"]][:start["character"]] + it["newText"] + lines[end["line"]][end["character"]:]
                lines[start["line"]:end["line"] + 1] = [new]
            path.write_text("\n".join(lines))
        return answer.get("message") or self.path.read_text()
