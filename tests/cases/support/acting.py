"""An editor whose user chooses code actions, including those that run a command of the server."""
from __future__ import annotations

from pathlib import Path
from typing import Any

from editor import Editor, Json


class ActingEditor(Editor):
    def ask(self, method: str, **params: Any) -> Any:
        if method == "initialize":
            params["capabilities"]["workspace"] |= {"applyEdit": True, "executeCommand": {}}
            params["capabilities"]["textDocument"] |= {"codeAction": {"disabledSupport": True}}
        return super().ask(method, **params)

    def actions(self, name: str, word: str, only: list[str] | None = None) -> list[Json]:
        """The code actions at the first occurrence of a word in an open file."""
        lines = (self.root / name).read_text().partition(word)[0].split("\n")
        place = {"line": len(lines) - 1, "character": len(lines[-1])}
        found: list[Json] = self.ask("textDocument/codeAction", textDocument={"uri": (self.root / name).as_uri()},
                                     range={"start": place, "end": place}, context={"diagnostics": [], "only": only})
        return found

    def choose(self, action: Json) -> dict[Path, str]:
        """Runs an action, and returns the new texts of the files that it edits. They are not saved."""
        self.requested_edit = {}
        if "command" in action:
            self.ask("workspace/executeCommand", command=action["command"]["command"], arguments=action["command"]["arguments"])
        changes = (action.get("edit") or self.requested_edit).get("changes", {})
        paths = {uri: Path(uri.removeprefix("file://")) for uri in changes}
        return {path: edited(path.read_text(), changes[uri]) for uri, path in paths.items()}


def edited(text: str, edits: list[Json]) -> str:
    """Applies the edits of the protocol to an ASCII text."""
    lines = text.splitlines(keepends=True)

    def offset(position: Json) -> int:
        return len("".join(lines[:position["line"]])) + int(position["character"])

    for edit in sorted(edits, key=lambda it: offset(it["range"]["start"]))[::-1]:
        text = text[:offset(edit["range"]["start"])] + edit["newText"] + text[offset(edit["range"]["end"]):]
    return text
