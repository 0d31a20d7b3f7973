"""Talks to `swarm-plan lsp` as an editor does."""
import json
import subprocess
from pathlib import Path
from typing import Any


class LanguageServer:
    """An initialized server for the directory `root`. It ends with its `with` block."""

    def __init__(self, program: str, root: Path, capabilities: dict[str, Any]) -> None:
        self.process = subprocess.Popen([program, "lsp"], cwd=root, stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        assert self.process.stdin and self.process.stdout
        self.input, self.output, self.requests = self.process.stdin, self.process.stdout, 0
        self.offered = self.ask("initialize", {"rootUri": root.as_uri(), "capabilities": capabilities})["capabilities"]
        self.send(method="initialized", params={})

    def __enter__(self) -> "LanguageServer":
        return self

    def __exit__(self, *_: object) -> None:
        self.process.kill()
        self.process.wait()

    def send(self, **message: Any) -> None:
        body = json.dumps({"jsonrpc": "2.0", **message}).encode()
        self.input.write(b"Content-Length: %d\r\n\r\n%s" % (len(body), body))
        self.input.flush()

    def ask(self, method: str, params: dict[str, Any]) -> Any:
        """Returns the result of a request, and skips all messages before it."""
        self.requests += 1
        self.send(id=self.requests, method=method, params=params)
        while True:
            size = 0
            while line := self.output.readline().strip():
                size = int(line.split(b":")[1]) if line.lower().startswith(b"content-length") else size
            message = json.loads(self.output.read(size))
            if message.get("id") == self.requests and "method" not in message:
                return message["result"]

    def open(self, path: Path, text: str) -> dict[str, Any]:
        """Opens a file with this text, and returns the parameters of a request about it."""
        document = {"uri": path.as_uri(), "languageId": "yaml", "version": 1, "text": text}
        self.send(method="textDocument/didOpen", params={"textDocument": document})
        return {"textDocument": {"uri": path.as_uri()}}
