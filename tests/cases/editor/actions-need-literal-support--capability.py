"""The server offers code actions with edits only to an editor that says that it can apply them."""
import os
from pathlib import Path
from typing import Any

from language_server import LanguageServer


def offered_actions(support: dict[str, Any]) -> object:
    with LanguageServer(os.environ["SWARM_PLAN"], Path.cwd(), {"textDocument": {"codeAction": support}}) as server:
        return server.offered["codeActionProvider"]


assert offered_actions({"codeActionLiteralSupport": {"codeActionKind": {"valueSet": ["quickfix"]}}})
assert offered_actions({}) is False
