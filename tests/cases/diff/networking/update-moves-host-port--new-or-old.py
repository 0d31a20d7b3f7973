"""Unpinning a host port stops the job. An old risk only shows if the service restarts, and `plan` marks its row."""
from mocks import Engine, commit, put, run

FREE = """
services:
  app: {image: "example/app:2.0"}
  edge:
    image: example/edge:1.0
    ports: [{target: 443, published: 443, mode: host}]
"""
PINNED = FREE + "    deploy: {placement: {constraints: [node.hostname == alder]}}\n"


def compare(old: str, new: str, verdict: str) -> None:
    Engine().deploy(old)
    run("nodes export --force -o nodes.yml")
    put("stack.yml", old)
    commit()
    put("stack.yml", new)
    for side in ("HEAD", "--live --images=false shop"):
        done = run(f"diff --new --fail-on warning {side}").verdict(verdict)
        done.expect(done.output.count("rule: host-port-unpinned") == (verdict != "✓"), "has the wrong findings")


put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
compare(PINNED, FREE, "✗")
compare(FREE, PINNED, "✓")
compare(FREE, FREE.replace("app:2.0", "app:2.1"), "✓")
compare(FREE, FREE.replace("edge:1.0", "edge:1.1"), "!")
run("plan", COLUMNS="200").says("its port can move").verdict("!")
