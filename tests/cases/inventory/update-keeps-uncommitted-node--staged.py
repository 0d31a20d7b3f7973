"""Staging an inventory doesn't put it into a commit. A node that is kept has all its values, also if another one joins.
Without Git's tracking, nothing tells a new node from one that has left."""
from pathlib import Path

from mocks import Engine, commit, expect, put, run
from past import git

NODES = """nodes:
  alder: {role: manager}
  birch: {memory: 16GiB}
  dogwood: {memory: 16GiB, zone: cellar}
  elm: {}
"""
Engine()
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", "services:\n  web:\n    image: example/web:1.4\n")
commit()
put("nodes.yml", NODES)
git("add", "nodes.yml")
run("nodes export --update nodes.yml").exits(0).says("node dogwood .* is kept").says("node elm .* is kept").says(r"\+ node cedar")
dogwood = Path("nodes.yml").read_text().partition("dogwood:")[2].partition("elm:")[0]
expect("cellar" in dogwood and "16GiB" in dogwood, f"the node has lost a value: {dogwood}")
run("nodes export --update nodes.yml").exits(0).says("is up to date")

git("rm", "-q", "-f", "--cached", "nodes.yml")
run("nodes export --update nodes.yml").exits(0).says("- node elm")
