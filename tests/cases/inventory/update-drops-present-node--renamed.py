"""An entry with manual keys stays if it might be a new node. Each way to settle that works, and values are printed."""
from pathlib import Path

from mocks import Engine, attempt, expect, put, run

engine = Engine()
engine.node("birch")["Description"]["Hostname"] = "birch.example.org"
START = "nodes:\n  ALDER: {role: manager, address: 198.51.100.7, zone: a, labels: {api_token: Hq4zLm82TxB}}\n  cedar: {}\n"
put("nodes.yml", START + "  birch.example.net: {mtu: 1400}\n")
attempt("nodes export --update").exits(2).says("mtu").says("hostname")

put("nodes.yml", START + "  old: {mtu: 1400, hostname: birch.example.org}\n  willow: {zone: attic, x-rack: 7}\n")
update = run("nodes export --update").exits(0).lacks("Hq4zLm82TxB")
update.says("198.51.100.7 → 192.0.2.1").says("zone of willow: attic").says("x-rack of willow: 7")
expect(all(it in Path("nodes.yml").read_text() for it in ("mtu: 1400", "zone: a")), "a manual key is lost")
