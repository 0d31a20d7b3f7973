"""The editor uses the list, takes a correction for no deploy, and marks only a pattern that matches nothing."""
from pathlib import Path

from editing import WEB, Window, commit, soon

LIST = 'discover = false\nplaceholders = ["COPIES"]\nstacks = [{ name = "*", files = ["parts/*.yml"] }]\n'
commit({"parts/wiki.yml": WEB + "    deploy: {replicas: COPIES}\n",
        "deploy.sh": "docker stack deploy -c parts/wiki.yml trial\n"})
window = Window("parts/wiki.yml")
assert window.rules(), "the placeholder is not declared yet"
window.lenses()

Path("swarm-plan.toml").write_text(LIST)
window.open("swarm-plan.toml")
soon(window.rules, [])
soon(lambda: [it for it in window.lenses().values() if "new" in it or "creat" in it], [])
assert Window("swarm-plan.toml").rules() == []

Path("swarm-plan.toml").write_text(LIST.replace("parts", "prats"))
assert "no file matches" in Window("swarm-plan.toml").diagnostics()[0]["message"]
