"""A file that describes another swarm, or cannot be edited safely, stays as it is."""
import json
from pathlib import Path

from mocks import Engine, attempt, expect, put

engine = Engine()
attempt("nodes export --update").exits(2).says("no inventory found")
for text, reason in [
    ("nodes: {oak: {role: manager, address: 192.0.2.1}}\n", "none of its nodes"),
    ("nodes:\n  alder: {firewal: [22]}\n", "line 2 has a mistake"),
    ("nodes: {alder: {\n", "has a mistake"),
    ("nodes: {alder: {}}\n---\nsecrets: []\n", "several YAML documents"),
    ("nodes:\n  oak: {firewall: &open [22]}\n  alder: {firewall: *open}\n  birch: {}\n  cedar: {}\n", "anchor.*nodes.oak"),
    ("nodes:\n  alder: {resources: &size {cpus: 1}, reserved: *size}\n", "other values"),
    ("services: {web: {image: nginx}}\n", "not an inventory"),
    (json.dumps(engine.nodes), "JSON"),
]:
    put("swarm.yml", text)
    attempt("nodes export --update swarm.yml").exits(2).says(reason)
    expect(Path("swarm.yml").read_text() == text, "the file was changed")
