"""No `swarm-plan` command that is written out in a message is a usage error."""
import os
import re
from pathlib import Path

from mocks import Engine, commit, expect, put, run

STACK = "services: {web: {image: 'example/web:1'}}"
PLACEHOLDERS = {"FILE": "stack.yml", "ID": "unknown-key", "main": "HEAD", "OLD": "HEAD", "NEW": "HEAD",
                "OLD.yml": "stack.yml", "NEW.yml": "stack.yml", "SERVICES": "web", "NAME": "shop"}
# These sentences describe a command, and do not ask anyone to run it.
DESCRIPTIONS = re.compile(r"`swarm-plan watch` waits|(by|as) `swarm-plan (export|convert|diff --script)`")

commands = set()
for path in (Path(os.environ["LIB"]).parents[2] / "src").rglob("*"):
    if path.suffix in (".rs", ".toml") and path.name != "help.rs":
        for line in path.read_text(encoding="utf-8").splitlines():
            if not line.lstrip().startswith("//"):
                commands |= set(re.findall(r"`swarm-plan ([a-z][^`{|>]+)[`|>]", DESCRIPTIONS.sub("", line)))
expect(len(commands) > 20, f"found only {commands}")

# The two commands that create a file run before that file exists.
put("compose.yml", STACK)
commands.remove("convert")
run("convert").exits(0, 1)

put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", STACK)
Engine().deploy(STACK)
commands.remove("nodes export -o nodes.yml")
run("nodes export -o nodes.yml").exits(0)
PLACEHOLDERS["NODE"] = re.search(r"^nodes:\n  ([\w-]+):", Path("nodes.yml").read_text(), re.MULTILINE)[1]
commit()
for command in sorted(commands):
    run(" ".join(PLACEHOLDERS.get(it, it) for it in command.split())).exits(0, 1)
    if command.startswith(("add ", "remove ")):
        # The later commands expect exactly one stack.
        Path("swarm-plan.toml").unlink()
