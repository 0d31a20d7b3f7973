"""What the baseline accepts is not shown, and a new error is."""
import subprocess
import sys

from editing import DEPLOY, WEB, Window, commit, soon

STACK = WEB + "    environment: {DB_PASSWORD: Zp4-made-Up81k}\n"
commit({"deploy.sh": DEPLOY, "stack.yml": STACK, "swarm-plan.toml": 'baseline = "accepted.json"\n', "accepted.json": ""})
window = Window()
assert window.diagnostics()
window.change_on_disk("accepted.json", subprocess.run([sys.argv[1], "check", "--format", "json"], capture_output=True, text=True).stdout)
soon(window.diagnostics, [])
commit({"stack.yml": STACK + "    networks: [edge]\n"})
soon(Window().rules, ["undefined-network"])
