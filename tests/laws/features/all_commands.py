"""Laws that apply to all commands: secrets are masked, and names and display options do not affect the result."""
from __future__ import annotations

import json
import string
from collections.abc import Iterator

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

# A service that gets `${VALUE}` from its deploy, and the name of that variable. `environment` hides it under any name.
USES_OF_A_VARIABLE = [
    ('environment: {MOTTO: "${VALUE}"}', "MOTTO"), ('environment: {LOGIN: "ops/${VALUE}"}', "WORDS"),
    ('environment: {URL: "postgres://shop:${VALUE}@db.example.org/shop"}', "DB_PASSWORD"),
    ('command: [serve, "${VALUE}"]', "RELAY_TOKEN"), ('command: "serve --password ${VALUE}"', "WORDS"),
    ('deploy: {labels: {hook: "/in/${VALUE}"}}', "HOOK_SECRET"),
]
DEPLOY = "docker stack deploy -c stack.yml shop\n"
# The files that say where the variable `NAME` comes from: nowhere, the script, or the settings.
SOURCES_OF_A_VARIABLE = {
    "unset": {"deploy.sh": DEPLOY},
    "computed": {"deploy.sh": "export NAME=$(pass show shop)\n" + DEPLOY},
    "given": {"deploy.sh": DEPLOY, "swarm-plan.toml": 'given = ["NAME"]\n'},
}
WORDS = ["otter", "maple", "lantern", "candle", "heron", "walnut", "meadow", "pebble"]
LIVE_DIFFS = ["diff", "diff -v", "diff --format markdown", "diff --format html", "diff --format json", "diff --output saved.json"]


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
    unknown_variable_stays_hidden(trial)


def running_value_stays_hidden(trial: Trial, pieces: list[str]) -> None:
    """The rules read the values of a running service, and report the edit of some. No report may quote them."""
    name, running, edited = trial.rng.choice(RUNNING_VALUES)
    # `diff` hides every running value, and `check` only passwords.
    lines = [*LIVE_DIFFS, "check"] if name in ("POSTGRES_PASSWORD", "BACKUP_URL") else LIVE_DIFFS
    files = {"running.yml": RUNNING_STACK % (name, running.format(*pieces)), "stack.yml": RUNNING_STACK % (name, edited)}
    for line, output in live_reports(trial, "live", files, [f"{it} -c stack.yml shop" for it in lines]):
        if any(it in output for it in pieces):
            raise Broken(f"`{line} --live` prints a part of the running {name}")


def unknown_variable_stays_hidden(trial: Trial) -> None:
    """Only the deploy knows a variable, whose running value looks like ordinary words. No report may fill it in."""
    use, name = trial.rng.choice(USES_OF_A_VARIABLE)
    source = trial.rng.choice(sorted(SOURCES_OF_A_VARIABLE))
    value = trial.rng.choice(["", "-"]).join(trial.rng.sample(WORDS, 2))
    stack = f"services:\n  web:\n    image: example/web:1.4\n    {use}\n"
    files = {path: text.replace("NAME", name) for path, text in SOURCES_OF_A_VARIABLE[source].items()} | {
        "running.yml": stack.replace("${VALUE}", value),
        "stack.yml": stack.replace("VALUE", name).replace("1.4", trial.rng.choice(["1.4", "1.5"])),
    }
    for line, output in live_reports(trial, "unknown", files, [*(f"{it} shop" for it in LIVE_DIFFS), "diff", "check", "plan"]):
        if value in output:
            raise Broken(f"`{line} --live` prints the running value of the {source} variable in {use}")


def live_reports(trial: Trial, name: str, files: dict[str, str], lines: list[str]) -> Iterator[tuple[str, str]]:
    """Runs each line with `--live` in a new directory, while a manager runs its `running.yml`. Yields all that it prints or saves."""
    directory = trial.root.parent / name
    directory.mkdir()
    for path, text in files.items():
        (directory / path).write_text(text)
    specs = trial.run(trial.program, "specs", "-c", "running.yml", "shop", "--show-secrets", within=f"../{name}")
    (directory / "running.yml").unlink()
    engine = Engine()
    engine.hold(json.loads(specs.stdout))

    for line in lines:
        variables = {"SWARM_PLAN_LOG": "debug", "DOCKER_HOST": engine.host}
        done = trial.run(trial.program, *line.split(), "--live", "--images=false", variables=variables, within=f"../{name}")
        if not engine.requests or done.returncode > 1:
            raise Broken(f"`{line} --live` gives no report about the manager: {done.stdout}{done.stderr[-500:]}")
        yield line, done.stdout + done.stderr + "".join(it.read_text() for it in directory.glob("saved*"))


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
