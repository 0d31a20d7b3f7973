# A dash, colon or space that is missing in any line gives one error, which is on that line and names the slip. Its fix
# restores the file.
import json
import os
import re
import subprocess

STACK = """\
services:
  web:
    image: example/web:1.0
    ports:
      - "80:8000"
      - 443:8443
    environment:
      MODE: live  # not staging
      REGION: north
      TZ: UTC
    configs:
      - source: site
        target: /etc/site
      - source: menu
        target: /etc/menu
    deploy:
      labels:
        - team=shop
        - tier=front
      resources:
        limits:
          memory: 256M
  db:
    networks:
    - back
    - front
    volumes:
    - data:/data
    secrets:
      - token
    environment:
      TOKEN_FILE: /run/secrets/token
    image: example/db:1.0
secrets:
  token:
    external: true
configs:
  site:
    external: true
  menu:
    external: true
volumes:
  data: {}
networks:
  back: {}
  front:
    driver: overlay
"""
LINES = STACK.splitlines()

# The text that a slip replaces, what is typed instead, and the words that name it.
SLIPS = {
    "no-dash": (r"^( *)- ", r"\1", "dash is missing"),
    "tight-dash": (r"^( *)- ", r"\1-", "space is missing after the dash"),
    "no-colon": (r"^( *\w+): ", r"\1 ", "colon is missing"),
    "no-colon-at-end": (r"^( *\w+):$", r"\1", "has no colon"),
    "tight-colon": (r"^( *\w+): ", r"\1:", "space is missing after the colon"),
    "equals": (r"^( *[A-Z]+): ", r"\1=", "colon instead of `=`"),
}


def fixed(lines: list[str], edits: list[dict]) -> list[str]:
    result = list(lines)
    for edit in reversed(edits):
        start, end = edit["range"]["start"], edit["range"]["end"]
        line = result[start["line"] - 1]
        result[start["line"] - 1] = line[: start["column"] - 1] + edit["replacement"] + line[end["column"] - 1 :]
    return result


files = {}
for kind, (pattern, typed, words) in SLIPS.items():
    for at, line in enumerate(LINES):
        if re.search(pattern, line):
            for name, end in [("lf", "\n"), ("crlf", "\r\n")]:
                lines = [*LINES[:at], re.sub(pattern, typed, line), *LINES[at + 1 :]]
                path = f"{kind}-{at + 1}-{name}.yml"
                files[path] = (lines, at + 1, words)
                with open(path, "w", newline="") as file:
                    file.writelines(it + end for it in lines)

command = [os.environ["SWARM_PLAN"], "check", "--format", "json", *files]
errors: dict[str, list[dict]] = {path: [] for path in files}
for it in json.loads(subprocess.run(command, capture_output=True, check=False).stdout)["findings"]:
    if it["severity"] == "error":
        errors[it["path"]].append(it)


def is_right(path: str) -> bool:
    lines, number, words = files[path]
    if len(errors[path]) != 1:
        return False
    [error] = errors[path]
    fix = error["fix"]
    is_restored = fix and not fix["safe"] and fixed(lines, fix["edits"]) == LINES
    return error["range"]["start"]["line"] == number and words in error["message"] and is_restored


wrong = {path: [it["message"] for it in found] for path, found in errors.items() if not is_right(path)}
assert len(files) > 100 and not wrong, (len(files), wrong)
