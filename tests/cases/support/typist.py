"""A user who types in an editor. In a text, `‸` marks the cursor."""
from editing import Window
from editor import Json

HOUR = 3_600_000


class Typist(Window):
    """A window in which only `pause` counts as a pause, however slow the machine is."""

    def __init__(self, name: str = "stack.yml") -> None:
        super().__init__(name, options={"diagnosticDelay": HOUR})
        self.text, self.version = self.path.read_text(), 1

    def edit(self, marked: str) -> Json:
        """Replaces the text, and returns the position of the cursor."""
        self.text, self.version = marked.replace("‸", ""), self.version + 1
        self.send(method="textDocument/didChange", params={
            "textDocument": {**self.document, "version": self.version}, "contentChanges": [{"text": self.text}]})
        lines = marked.partition("‸")[0].split("\n")
        return {"line": len(lines) - 1, "character": len(lines[-1])}

    def type(self, marked: str, keys: str, batch: int = 1) -> set[tuple[str, ...]]:
        """Types keys at the cursor, `batch` at a time. Returns each list of errors that was shown on the way."""
        shown = set()
        for end in range(0, len(keys) + batch, batch):
            self.edit(marked.replace("‸", keys[:end]))
            shown.add(tuple(self.rules()))
        return shown

    def pause(self) -> list[str]:
        """Returns the errors after a pause."""
        for delay in 0, HOUR:
            self.send(method="workspace/didChangeConfiguration", params={"settings": {"diagnosticDelay": delay}})
        return self.rules()

    def save(self) -> list[str]:
        """Returns the errors after a save."""
        self.path.write_text(self.text)
        self.send(method="textDocument/didSave", params={"textDocument": self.document})
        return self.rules()

    def hover(self, marked: str) -> str:
        return self.about("hover", position=self.edit(marked))["contents"]["value"]

    def completions(self, marked: str) -> dict[str, str]:
        """The text that each completion leaves, by its label."""
        items = self.about("completion", position=self.edit(marked))["items"]
        return {it["label"]: self.applied([it["textEdit"], *it.get("additionalTextEdits", [])]) for it in items}

    def applied(self, edits: list[Json]) -> str:
        def offset(at: Json) -> int:
            return sum(len(it) + 1 for it in self.text.split("\n")[:at["line"]]) + at["character"]

        text = self.text
        for it in sorted(edits, key=lambda it: -offset(it["range"]["start"])):
            text = text[:offset(it["range"]["start"])] + it["newText"] + text[offset(it["range"]["end"]):]
        return text
