"""The file has the only copy of a password. The editor saves it before the edit, or says that the fix removes it."""
import os
from pathlib import Path
from typing import Any

from editing import DEPLOY, Window, commit, soon

PASSWORD = "Hq4-zLm82TxB"
commit({"deploy.sh": DEPLOY})
Path("stack.yml").write_text(f"services:\n  db:\n    image: postgres:17.2\n    environment:\n      POSTGRES_PASSWORD: {PASSWORD}\n")
assert any("removes the password" in it for it in Window().actions(PASSWORD))


class WindowWithCommands(Window):
    def ask(self, method: str, **params: Any) -> Any:
        if method == "initialize":
            params["capabilities"]["workspace"] |= {"applyEdit": True, "executeCommand": {}}
        return super().ask(method, **params)


window = WindowWithCommands()
place = window.at(PASSWORD)
actions = window.about("codeAction", range={"start": place, "end": place}, context={"diagnostics": []})
[fix] = [it for it in actions if "command" in it]
assert "edit" not in fix and PASSWORD not in str(fix), fix
assert not os.path.exists(".swarm-plan-secrets")

assert window.ask("workspace/executeCommand", command=fix["command"]["command"], arguments=fix["command"]["arguments"]) is None
assert any(PASSWORD in it.read_text() for it in Path(".swarm-plan-secrets").iterdir())
soon(lambda: "docker secret create" in window.message, True)
