"""An inventory from `init` follows a secret label, a node that joins again, and a proxy that hides the secrets."""
import copy
from pathlib import Path

from mocks import PASSWORD, Engine, expect, identifier, put, run

engine = Engine()
engine.add_secret("api_key")
file = Path("nodes.yml")
put("stack.yml", "services: {web: {image: 'example/web:1.4', deploy: {replicas: 2}}}\n")
run("init").exits(0)
run("nodes export --update").says("- node manager").says(r"\+ node alder").says(r"\+ secret api_key")
expect("assumed" not in file.read_text(), "the nodes are still marked as assumed")

engine.node("cedar")["Spec"]["Labels"] = {"db_password": PASSWORD}
run("nodes export --update").says("node cedar: labels").hides(PASSWORD)
expect(PASSWORD not in file.read_text(), "the file has the password")
run("nodes export --update --show-secrets").says("node cedar: labels")
run("nodes export --update").says("up to date")

file.write_text(file.read_text().replace("  birch:\n", "  birch:\n    firewall: [2222]\n"))
old = engine.node("birch")
engine.nodes.append(copy.deepcopy(old) | {"ID": identifier("again")})
old["Status"]["State"] = "down"
run("nodes export --update").says("node birch: id")
engine.nodes.remove(old)
engine.forbidden.add("secrets")
run("nodes export --update").says("- node birch-")
expect("2222" in file.read_text() and "api_key" in file.read_text(), file.read_text())
