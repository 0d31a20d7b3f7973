"""The stack file stays the same, but the file of its new config changes after the review. The script sends nothing."""
from pathlib import Path

from mocks import commit, put, run
from release_script import LIVE, release, running

STACK = """
services:
  site:
    image: example/site:3.0
    configs: [{source: rules, target: /etc/site/rules.conf}]
configs:
  rules: {name: rules-1, file: ./rules.conf}
"""
put("rules.conf", "allow office\n")
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", STACK)
commit()
running(STACK.replace("./rules.conf", f"{Path.cwd()}/rules.conf"))
put("rules.conf", "allow office\nallow depot\n")
put("stack.yml", STACK.replace("rules-1", "rules-2"))
run(f"{LIVE} --script release.sh shop").exits(0)
put("rules.conf", "allow all\n")
release().changes_nothing().exits(1).says(r"\bdiff\b")
