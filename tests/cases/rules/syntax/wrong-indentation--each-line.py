# If a line that is too far left or right makes the file invalid, the error says so on that line.
import json
import os
import subprocess

STACK = """\
services:
  web:
    image: example/web:1.0
    ports:
      - "80:8000"
      - "443:8443"
    configs:
      - source: site
        target: /etc/site
    deploy:
      replicas: 2
      resources:
        limits:
          memory: 256M
  db:
    environment:
      TZ: UTC
      LANG: C
    image: example/db:1.0
    deploy:
      replicas: 1
configs:
  site:
    external: true
""".splitlines()

expected = {}
for name, scale, end in [("narrow", 1, "\n"), ("wide", 2, "\r\n")]:
    widths = [(len(it) - len(it.lstrip())) * scale for it in STACK]
    # The keys of a list item are aligned by its dash.
    widths[8] = widths[7] + 2
    for at, width in enumerate(widths):
        for shift, side in [(-1, "left"), (1, "right")]:
            if width + shift >= 0:
                moved = widths[:at] + [width + shift] + widths[at + 1 :]
                path = f"{name}-{at + 1}-{side}.yml"
                with open(path, "w", newline="") as file:
                    file.writelines(" " * n + it.lstrip() + end for n, it in zip(moved, STACK))
                expected[path] = [(at + 1, f"wrong indentation: the line is 1 space too far {side}")]

command = [os.environ["SWARM_PLAN"], "check", "--select", "yaml-syntax", "--format", "json", *expected]
found = {}
for it in json.loads(subprocess.run(command, capture_output=True).stdout)["findings"]:
    if it["rule"] == "yaml-syntax":
        found.setdefault(it["path"], []).append((it["range"]["start"]["line"], it["message"]))
wrong = {path: it for path, it in found.items() if it != expected[path]}
assert len(found) > 50 and not wrong, (len(found), wrong)
