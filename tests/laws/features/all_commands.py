"""Laws that apply to all commands: secrets are masked, and names and display options do not affect the result."""
from __future__ import annotations

import json
import string

from mocks import Engine

from support.faults import EXTRA
from support.scenes import (
    fault_added,
    file_moved,
    site_edited,
    stage_scene,
    tight_released,
)
from support.trial import HOOK, Broken, Trial, rules_in
from support.variations import DISPLAYS, EVERYWHERE, FIXABLE, NAMES, other_names
from support.world import Files

TEMPLATE = """services:
  jobs:
    image: example/jobs:1.0
    deploy: {replicas: 1}
    environment:
{%% if local %%}
      - LEVEL=debug
{%% else %%}
      - DB_PASSWORD=%s
{%% endif %%}
"""


RUNNING_STACK = """services:
  db:
    image: postgres:17.2
    environment: {POSTGRES_HOST_AUTH_METHOD: trust, %s: "%s"}
    volumes: ["data:/data"]
volumes: {data: {}}
"""
# A variable, its running value with two secret parts, and its new value.
RUNNING_VALUES = [("PGDATA", "/data/{}/{}", "/data/main"), ("POSTGRES_PASSWORD", "{}-{}", "${PASSWORD}"),
                  ("POSTGRES_USER", "{}_{}", "shop"), ("BACKUP_URL", "https://{}:{}@backup/db", "https://backup/db")]


def secret_stays_hidden(trial: Trial) -> None:
    world, rng = trial.start(), trial.rng
    pieces = [rng.choice(string.ascii_letters) + "".join(rng.choices(string.ascii_letters + string.digits, k=11))
              for _ in range(2)]
    password = "k7" + "".join(rng.choice(["$", "$$", *"-!%()*+<>|~^"]) + it for it in pieces)
    path = trial.add_service(world, {})
    trial.write({"jobs/stack.yml.j2": TEMPLATE % "earlier"})
    if rng.random() < 0.7:
        trial.commit_files()  # `diff` prints the values of an edited service, but not those of a new one.
    keys = rng.choice([
        {"environment": {"DB_PASSWORD": password}},
        {"environment": {"DB_PASSWORD": f"${{DB_PASSWORD:-k7{pieces[0]}-{pieces[1]}}}"}},
        {"command": f"serve --password {password}"},
        {"healthcheck": {"test": ["CMD", "mysqladmin", "ping", f"--password={password}"]}},
        {"logging": {"driver": "splunk", "options": {"splunk-token": password}}},
        {"x-login": {"password": password}},
        {"environment": [f"DATABASE_URL=postgres://shop:{password}@db.example.org/shop"]},
        {"command": ["serve", f"--password={password}"]},
        {"deploy": {"labels": [f"traefik.http.middlewares.login.basicauth.users=admin:$apr1${pieces[0][:8]}${pieces[1]}"]}},
    ])
    # `diff` also shows the edits as they are written if Docker rejects the file, or never loads the line.
    if rng.random() < 0.3:
        keys["deploy"] = keys.get("deploy", {}) | {"replcas": 2}
    trial.add_service(world, keys, path)
    trial.write({"jobs/stack.yml.j2": TEMPLATE % password})
    for line in ("check", "check --format markdown", "check --format sarif", "diff HEAD", "diff HEAD -v",
                 "diff HEAD --format markdown", "diff HEAD --format html", "diff HEAD --format json"):
        done = trial.run(trial.program, *line.split(), variables={"SWARM_PLAN_LOG": "debug"})
        if any(it in done.stdout + done.stderr for it in pieces):
            raise Broken(f"`{line}` prints a part of the password in {path}")
    running_value_stays_hidden(trial, pieces)


def running_value_stays_hidden(trial: Trial, pieces: list[str]) -> None:
    """The rules read the values of a running service, and report the edit of some. No report may quote them."""
    name, running, edited = trial.rng.choice(RUNNING_VALUES)
    directory = trial.root.parent / "live"
    directory.mkdir()
    (directory / "running.yml").write_text(RUNNING_STACK % (name, running.format(*pieces)))
    (directory / "stack.yml").write_text(RUNNING_STACK % (name, edited))

    def run(line: str, host: str) -> str:
        variables = {"SWARM_PLAN_LOG": "debug", "DOCKER_HOST": host}
        done = trial.run(trial.program, *line.split(), variables=variables, within="../live")
        return done.stdout + done.stderr

    specs = json.loads(trial.run(trial.program, "specs", "-c", "running.yml", "shop", "--show-secrets", within="../live").stdout)
    (directory / "running.yml").unlink()
    engine = Engine()
    engine.hold(specs)
    lines = ["diff", "diff -v", "diff --format markdown", "diff --format html", "diff --format json", "diff --output saved.json"]
    # `diff` hides every running value, and `check` only passwords.
    for line in [*lines, "check"] if name in ("POSTGRES_PASSWORD", "BACKUP_URL") else lines:
        output = run(f"{line} --live --images=false -c stack.yml shop", engine.host)
        saved = "".join(it.read_text() for it in directory.glob("saved*"))
        if not engine.requests:
            raise Broken(f"`{line} --live` does not ask the manager: {output}")
        if any(it in output + saved for it in pieces):
            raise Broken(f"`{line} --live` prints a part of the running {name}")


def names_do_not_matter(trial: Trial) -> None:
    """Other neutral names, and another order of the nodes, give the same exit codes, rules and severities."""
    before, after = stage_scene(trial, site_edited, fault_added, file_moved, tight_released, tight_released)
    before.traits.append(names := trial.rng.choice(sorted(NAMES)))
    renamed = other_names(after, NAMES[names], trial.rng)

    def answer(line: str) -> tuple[int, list[str]]:
        code, report = trial.report(line)
        return code, rules_in(report)

    answers = {line: answer(line) for line in ("check", HOOK, "plan", "diff HEAD")}
    trial.start_again(renamed(before.files()), renamed(after.files()))
    for line, expected in answers.items():
        if (found := answer(line)) != expected:
            raise Broken(f"with other names, `{line}` gives {found}, not {expected}")


def display_options_do_not_matter(trial: Trial) -> None:
    """They change neither the exit code nor what is written."""
    before, after = stage_scene(trial, site_edited, fault_added, tight_released)
    rng, command = trial.rng, trial.rng.choice(sorted(DISPLAYS))
    if "fix" in command:
        before.traits += (names := rng.sample(sorted(FIXABLE), 2))
        services = after.documents[rng.choice(sorted(after.documents))]["services"]
        services |= {"helper": EXTRA, "extra": EXTRA | FIXABLE[names[0]] | FIXABLE[names[1]]}

    def outcome(line: str) -> tuple[int, Files]:
        trial.write(after.files())
        code = trial.run(trial.program, *line.split()).returncode
        return code, {path: (trial.root / path).read_text() for path in after.files()}

    plain_code, plain_files = outcome(command)
    for option in (rng.choice(DISPLAYS[command]), *EVERYWHERE):
        code, files = outcome(f"{command} {option}")
        if code != plain_code:
            raise Broken(f"`{command}` exits with {plain_code}, but with {code} for `{option}`")
        if files != plain_files:
            raise Broken(f"`{command}` writes other files with `{option}`")


LAWS = [
    secret_stays_hidden,
    names_do_not_matter,
    display_options_do_not_matter,
]
