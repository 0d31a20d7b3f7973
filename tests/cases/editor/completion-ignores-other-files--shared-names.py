"""The networks and labels of other stacks replace invented names, and an override gets the services of its base."""
from editing import DEPLOY, WEB, commit
from typist import Typist

BLOG = """services:
  blog:
    image: example/blog:1.4
    networks: [edge, inner, metrics]
    deploy:
      labels: [traefik.swarm.network=edge]
      placement: {constraints: [node.labels.disk==ssd]}
networks:
  edge: {external: true}
  inner: {}
  metrics: {external: true, name: monitoring}
"""
commit({"deploy.sh": DEPLOY + "docker stack deploy -c blog.yml -c live.yml blog\n", "stack.yml": WEB, "blog.yml": BLOG,
        "live.yml": "services:\n  backup: {image: example/backup:1.4}\n"})
window = Typist()
assert list(window.completions(WEB + "    networks: [‸]\n")) == ["edge", "monitoring"]
assert list(window.completions(WEB + "    networks: [‸]\nnetworks: {front: {external: true, name: edge}}\n")) == ["front", "monitoring"]
for typed, label in [
    (" [‸]\n", "edge"), ("\n      - ‸\n", "edge"), ("\n      -‸", "edge"), ('\n      - "e‸\n', "edge"),
    ("\n      default:\n      ed‸\n", "edge"), ("\n      - default\n      ‸\n", "- edge"),
    (" {‸}\n", "edge"), (" [edge]\nnetworks:\n  ‸\n", "edge"), (" [‸]\nnetworks:\n  own:\n", "edge"),
]:
    for line_break in "\n", "\r\n":
        window.edit(window.completions(f"{WEB}    networks:{typed}".replace("\n", line_break))[label])
        assert "external: true" in window.text and not window.save(), window.text

found = window.completions(WEB + "    deploy: {placement: {constraints: [node.labels.di==s‸]}}\n")
assert [it for it in found if "labels" in it] == ["node.labels.disk==ssd"], list(found)
assert list(window.completions(WEB + "    deploy: {placement: {preferences: [{spread: ‸}]}}\n")) == ["node.labels.disk"]
assert "network=edge" in window.completions(WEB + "    deploy: {labels: [‸]}\n")["traefik.swarm.network"]

assert list(Typist("live.yml").completions("services:\n  ‸\n")) == ["blog"]
assert not Typist("blog.yml").completions(BLOG.replace("services:", "services:\n  ‸"))

# An inventory knows better which labels exist.
commit({"nodes.yml": "nodes: {m1: {role: manager, labels: {zone: a}}}\n"})
found = Typist().completions(WEB + "    deploy: {placement: {constraints: [‸]}}\n")
assert [it for it in found if "labels" in it] == ["node.labels.zone == a"], list(found)
