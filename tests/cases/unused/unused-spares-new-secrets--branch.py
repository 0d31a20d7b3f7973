"""An old object that a recent branch adds to a stack file waits for that branch. One that a branch only inherits, only
mentions, or has added long ago, is removed."""
from mocks import Engine, expect, put, record, run
from past import git, new_repository, release

DAY = 86400
STACK = """
services:
  web:
    image: example/web:1.4
    secrets: [relay]
secrets:
  relay: {external: true, name: relay_v%d}
"""
engine = Engine()
engine.deploy(STACK % 2)
for name in ("relay_v1", "relay_v3", "relay_v30", "relay_v4", "relay_v5", "relay_v6", "relay_v7"):
    engine.add_secret(name)
LABELS = {"com.docker.stack.namespace": "blog"}
engine.configs.append(record("config", {"Name": "blog_site", "Labels": LABELS}, ago=90 * DAY))

new_repository()
first = release(STACK % 1, ago=90 * DAY)
release(STACK % 2, ago=80 * DAY)
for branch, start, text, age in (
    ("inherits", first, "# Soon relay_v6." + STACK % 1, DAY),
    ("rotate", "main", STACK % 30, 29 * DAY),
    ("abandoned", "main", STACK % 4, 31 * DAY),
    ("pushed", "main", STACK % 5, DAY),
):
    git("switch", "-q", "-c", branch, start)
    release(text, ago=age)
git("update-ref", "refs/remotes/origin/pushed", "pushed")
git("switch", "-q", "-c", "blog", "main")
git("branch", "-q", "-D", "pushed")
put("blog/stack.yml", "configs:\n  site: {file: ./site.conf}\n")
put("blog/stack.yml.j2", "secrets:\n{% if relay %}\n  relay_v7: {external: true}\n{% endif %}\n")
release(STACK % 2)
git("switch", "-q", "main")

report = run("unused").exits(0).says("Keep secret relay_v30, because the branch rotate adds it").says("origin/pushed")
report.says("secret rm relay_v1 relay_v3 relay_v4 relay_v6 ").lacks("config rm")
listed = run("unused --format json").report["unused"]
spared = {it["name"] for it in listed if "branch" in it.get("spared", "")}
expect(spared == {"blog_site", "relay_v30", "relay_v5", "relay_v7"}, f"JSON spares {spared}")
