"""The values in an `env_file` that Git doesn't store prove nothing about the same text in the swarm."""
from mocks import Engine, put, run
from past import new_repository, release

STACK = "services:\n  agent:\n    image: example/agent:1.4\n    command: [%s]\n"

for ignored, tracked, is_shown in [("agent.env\n", False, False), ("", False, False), ("", True, True)]:
    new_repository()
    put(".gitignore", ignored)
    if tracked:
        put("agent.env", "REGION=southwest\n")
    release(STACK % "join" + "    env_file: agent.env\n")
    put("agent.env", "REGION=southwest\n")
    Engine().deploy(STACK % "join, southwest")
    report = run("diff --live --images=false shop -v").says("REGION")
    if is_shown:
        report.says("join, southwest")
    else:
        report.hides("southwest")
