"""A job with `--script` keeps its variables and options, and gets no warning about the order. Its script is no second deploy."""
from mocks import commit, put, run
from release_script import LIVE, release, running

STACK = """
services:
  db:
    image: postgres:16.8
    environment: {POSTGRES_HOST_AUTH_METHOD: trust}
    volumes: ["data:/var/lib/postgresql/data"]
    deploy: {placement: {constraints: [node.hostname == alder]}}
  api:
    image: example/app:${TAG}
    environment: {DB_HOST: db}
    deploy: {update_config: {failure_action: rollback}}
  old: {image: example/old:1.0}
volumes: {data: {}}
"""
put("live.env", "TAG=1.4\n")
put("stack.yml", STACK)
put("deploy.sh", """
    set -a
    . ./live.env
    swarm-plan diff --live --fail-on warning --prune \\
      --script release.sh -c stack.yml orchard
    sh release.sh
""")
commit()
running(STACK.replace("${TAG}", "1.4"), "orchard")
put("live.env", "TAG=1.5\n")
put("stack.yml", STACK.replace("16.8", "16.9").replace("  old: {image: example/old:1.0}\n", ""))


def has_one_deploy() -> None:
    run("diff HEAD --fail-on warning").exits(0).says(r"orchard \(stack\.yml\).*1\.4 → 1\.5.*old will be removed").verdict("✓")
    run("check --new --changed stack.yml live.env release.sh").exits(0).says("orchard").verdict("✓")
    run("check -v").lacks(r"release\.sh")


has_one_deploy()
run(f"{LIVE} --script release.sh -c stack.yml orchard", TAG="1.5").exits(0)
release().deploys_in_order("db", "api").exits(0)
has_one_deploy()
