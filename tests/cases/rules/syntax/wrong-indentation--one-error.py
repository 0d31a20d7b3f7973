# A line or a block that is one or two columns off gives one error, and its fix restores the file.
import json
import os
import subprocess

STACK = """\
services:
  web:
    image: example/web:1.0
    networks:
      - back
    healthcheck:
      test: [CMD, /ready]
      interval: 5s
    deploy:
      resources:
        limits:
          memory: 256M
        reservations:
          memory: 128M
      update_config:
        order: start-first
  db:
    image: example/db:1.0
    volumes:
      - data:/data
networks:
  back:
    driver: overlay
volumes:
  data:
""".splitlines()


def indent(line: str) -> int:
    return len(line) - len(line.lstrip())


def shifted(start: int, end: int, columns: int) -> list[str]:
    moved = [" " * (indent(it) + columns) + it.lstrip() for it in STACK[start:end]]
    return STACK[:start] + moved + STACK[end:]


def fixed(lines: list[str], edits: list[dict]) -> list[str]:
    text = "\n".join(lines) + "\n"

    def offset(at: dict) -> int:
        return sum(len(it) + 1 for it in lines[: at["line"] - 1]) + at["column"] - 1

    for edit in sorted(edits, key=lambda it: -offset(it["range"]["start"])):
        text = text[: offset(edit["range"]["start"])] + edit["replacement"] + text[offset(edit["range"]["end"]) :]
    return text.splitlines()


files = {}
for start, line in enumerate(STACK):
    after = (at for at in range(start + 1, len(STACK)) if indent(STACK[at]) <= indent(line))
    for end in {start + 1, next(after, len(STACK))}:
        for columns in (-2, -1, 1, 2):
            if indent(line) + columns >= 0:
                files[f"s{start + 1}to{end}by{columns}.yml"] = shifted(start, end, columns)
for path, lines in files.items():
    with open(path, "w") as file:
        file.writelines(it + "\n" for it in lines)

command = [os.environ["SWARM_PLAN"], "check", "--format", "json", *files]
errors: dict[str, list[dict]] = {}
for it in json.loads(subprocess.run(command, capture_output=True, check=False).stdout)["findings"]:
    if it["severity"] == "error":
        errors.setdefault(it["path"], []).append(it)

# The other shifts leave the meaning of the file as it is.
wrong = {
    path: [it["message"] for it in found]
    for path, found in errors.items()
    if len(found) > 1 or not found[0]["fix"] or fixed(files[path], found[0]["fix"]["edits"]) != STACK
}
assert len(errors) > 100 and not wrong, (len(errors), wrong)
