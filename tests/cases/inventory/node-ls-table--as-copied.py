"""The table is read however it was copied. It has no labels, so a constraint on one is not checked."""
from pathlib import Path

from mocks import attempt, put, run

TABLE = """ID      HOSTNAME   STATUS    AVAILABILITY   MANAGER STATUS   ENGINE VERSION
x1 *    m1         Ready     Active         Leader           28.2.2
x2      w1         Ready     Active                          28.2.2
x3      w2         Ready     Drain                           28.2.2
"""
STACK = "services: {web: {image: 'example/web:1.4', deploy: {placement: {constraints: [%s]}}}}\n"

put("stack.yml", STACK % "node.hostname == w2")
for name, content in [
    ("swarm", f"$ docker node ls\n{TABLE}$ \n".encode()),
    ("over-ssh", f"{TABLE}Connection to m1 closed.\n".replace("\n", "\r\n").encode()),
    ("nodes.txt", TABLE.replace("\n", "\r\n").encode("utf-16")),
    ("nodes.yml", TABLE.replace("   ", "\t").encode("utf-8-sig")),
]:
    Path(name).write_bytes(content)
    run(f"check stack.yml {name}").exits(1).says("constraint-unsatisfiable").says("availability active w2")

for key, value in (("node.labels.disk", "ssd"), ("node.platform.arch", "aarch64")):
    put("stack.yml", STACK % f"{key} == {value}")
    for command, verdict in (("check", "✓"), ("plan", "!")):
        run(command).exits(0).verdict(verdict).says(f"constraints on {key}").lacks("no available node|x86_64|pending")

put("nodes.yml", TABLE + "x4 w3 Sleepy Active\n")
attempt("plan").exits(2).says("nodes.yml:5").says("expected a row").lacks("correct the YAML")
