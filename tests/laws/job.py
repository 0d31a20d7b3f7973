#!/usr/bin/env python3
"""job.py SWARM-PLAN [--only WORD] [--one-in N]: does the deploy job stop for what a Git diff warns about?

For each change, a mock manager runs the earlier version. If `diff HEAD~1 --new --fail-on warning` then fails with a finding,
the two checks of the deploy job in docs/deploying.md must not both pass. The job must pass again once the change runs and is reverted,
unless a Git diff warns about the revert too, so that a problem never blocks its own repair.

The changes are the examples of the rule pages, and `EDITS`. Those with an inventory are left out, because the mock has other
nodes. Prints each violation, and `right N of M`. Exits with 0 only if the law holds.
"""

from __future__ import annotations

import argparse
import os
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path

sys.dont_write_bytecode = True
HERE = Path(__file__).resolve().parent
sys.path.insert(0, str(HERE.parent / "cases/support"))
from mocks import Engine, Json, attempt, commit, objects, record

import agree

JOB = ("check --live --strict --ignore placement,rollout --images=false", "diff --live --new --fail-on warning --images=false")
# These rules are about the text of files or about Git. A swarm keeps neither, so the job cannot tell whether they are new.
NEEDS_GIT = {
    "deploy-destination-changed", "deploy-input-missing", "dotenv-not-loaded", "env-line-misread", "external-network-options",
    "interpolated-twice", "key-ignored", "malformed-ignore", "manual-change-overwritten", "merge-loses-entry", "merge-tag-ignored",
    "mount-key-ignored", "mounted-config-changed", "password-as-name", "restart-conflict", "stack-removed-before-deploy",
    "unescaped-dollar", "unknown-rule-in-ignore", "unused-ignore", "variable-not-passed",
}
SITE = """services:
  proxy:
    image: traefik:v3.5
    command:
      - --providers.swarm.exposedByDefault=false
      - --providers.swarm.network=shop_default
      - --entrypoints.web.address=:80
    ports: ["80:80"]
    volumes: ["/var/run/docker.sock:/var/run/docker.sock:ro"]
    deploy: {placement: {constraints: [node.role == manager]}}
  web:
    image: example/web:1.4
    environment: {PORT: "8001", API_URL: "http://api:9001", DB_HOST: db, UPLOADS: /srv/uploads}
    healthcheck: {test: [CMD, wget, -q, --spider, "http://127.0.0.1:8001/health"], interval: 3s}
    volumes: ["uploads:/srv/uploads"]
    deploy:
      placement: {constraints: [node.hostname == birch]}
      labels:
        traefik.enable: "true"
        traefik.http.routers.web.rule: Host(`shop.example.org`)
        traefik.http.routers.web.entrypoints: web
        traefik.http.routers.web.middlewares: staff
        traefik.http.middlewares.staff.ipallowlist.sourcerange: 192.0.2.0/24
        traefik.http.services.web.loadbalancer.server.port: "8001"
  api:
    image: example/api:2.0
    command: [serve, --port, "9001"]
    environment: {HTTP_PORT: "9101"}
    ports: ["9101:9101"]
  db:
    image: postgres:16
    environment: {POSTGRES_DB: shop, POSTGRES_USER: shop, POSTGRES_PASSWORD_FILE: /run/secrets/db, PGDATA: /data/pg}
    secrets: [db]
    volumes: ["data:/data"]
    deploy: {placement: {constraints: [node.hostname == cedar]}}
volumes: {data: {}, uploads: {}}
secrets: {db: {external: true}}
"""
# Name: a text of `SITE`, and what replaces it.
EDITS = {
    "entry point leaves its port": ("address=:80", "address=:8000"),
    "entry point is renamed": ("entrypoints.web.", "entrypoints.http."),
    "provider gets a constraint": ("=false\n", "=false\n      - --providers.swarm.constraints=Label(`zone`,`edge`)\n"),
    "provider gets another network": ("network=shop_default", "network=edge"),
    "proxy loses its port": ('    ports: ["80:80"]\n', ""),
    "proxy's target moves": ('"80:80"', '"80:8080"'),
    "variable leaves the health check": ('{PORT: "8001"', '{PORT: "8002"'),
    "label leaves the listener": ('server.port: "8001"', 'server.port: "8002"'),
    "option leaves its caller": ('--port, "9001"', '--port, "9002"'),
    "caller leaves the listener": ("api:9001", "api:9002"),
    "variable leaves a published port": ('HTTP_PORT: "9101"', 'HTTP_PORT: "9102"'),
    "path leaves its mount": ("UPLOADS: /srv/uploads", "UPLOADS: /srv/files"),
    "mount leaves its path": ("uploads:/srv/uploads", "uploads:/srv/files"),
    "data directory moves": ("PGDATA: /data/pg", "PGDATA: /data/main"),
    "database is renamed": ("POSTGRES_DB: shop", "POSTGRES_DB: store"),
    "database's user is renamed": ("POSTGRES_USER: shop", "POSTGRES_USER: store"),
    "database moves": ("== cedar", "== birch"),
    "database is upgraded": ("postgres:16", "postgres:17"),
    "route loses its protection": ("        traefik.http.routers.web.middlewares: staff\n", ""),
    "route is turned off": ('enable: "true"', 'enable: "false"'),
    "called service is renamed": ("  api:\n", "  backend:\n"),
}


def hold(engine: Engine, specs: Json) -> None:
    """Makes the mock run a stack, on the node that a hostname constraint names."""
    for spec in [*specs["networks"].values(), *({"Name": it} for it in specs["external_networks"])]:
        engine._add_network(spec)
    for spec in specs["secrets"].values():
        engine.add_secret(spec["Name"], spec["Labels"])
    engine.configs += [record(f"config {it['Name']}", it) for it in specs["configs"].values()]
    for spec in specs["services"].values():
        engine._add_service(spec)
        constraints = " ".join(spec["TaskTemplate"].get("Placement", {}).get("Constraints") or [])
        node = next((it for it in ("birch", "cedar") if it in constraints), "alder")
        for slot in range(min(spec["Mode"].get("Replicated", {}).get("Replicas", 0), 20)):
            engine.add_task(spec["Name"], "running", slot=slot + 1, node=node)
        for name in engine._hostnames() if "Global" in spec["Mode"] else []:
            engine.add_task(spec["Name"], "running", slot=0, node=name)


def start_manager(names: list[str]) -> bool:
    """Starts a manager that runs these stacks of the work tree, unless Docker would reject one."""
    engine = Engine()
    for name in names:
        specs = attempt(f"specs -s {name} --show-secrets")
        if specs.code:
            return False
        hold(engine, specs.report)
    return True


def new_findings(command: str) -> set[str]:
    """The rules of the warnings and errors in the JSON of a command that fails."""
    diff = attempt(command)
    found = objects(diff.report) if diff.code == 1 else []
    return {it["rule"] for it in found if it.get("severity") in agree.LEVELS and "rule" in it}


def warned() -> set[str]:
    """The rules for which a Git diff of the last commit fails."""
    return new_findings("diff HEAD~1 --new --fail-on warning --format json -s shop") - NEEDS_GIT


def findings_of_files() -> list[Json]:
    """What `check` says about the work tree, without a swarm or an earlier version."""
    findings: list[Json] = attempt("check --format json -s shop").report["findings"]
    return findings


def passes_job() -> bool:
    return all(attempt(f"{step} -s shop").code == 0 for step in JOB)


def changes(program: str, only: str, one_in: int) -> Iterator[agree.Change]:
    """All of `EDITS`, and one in so many of the examples."""
    examples = [it for _, it in agree.changes_of_pages(program) if it and not it.variables and only in it.name]
    for change in examples[::one_in]:
        if "nodes.yml" not in change.before | change.after and b" shop\n" in change.before["deploy.sh"]:
            yield change

    script = {"deploy.sh": b"docker stack deploy -c stack.yml shop\n"}
    for name, (old, new) in EDITS.items():
        assert SITE.count(old) == 1, name
        if only in name:
            yield agree.Change(name, script | {"stack.yml": SITE.encode()}, script | {"stack.yml": SITE.replace(old, new).encode()}, {})


def violations(change: agree.Change) -> list[str] | None:
    """Tries a change and its revert in a new repository. Returns `None` if it cannot test the law."""
    stacks = ["shop", "blog"] if "blog.yml" in change.before else ["shop"]
    os.chdir(tempfile.mkdtemp(dir=Path.home()))
    agree.write_tree(Path.cwd(), change.before)
    commit()
    # A job that fails without the change proves nothing.
    if not start_manager(stacks) or not passes_job():
        return None
    # The JSON of a command that fails also has these, although they are not the reason.
    old_rules = {it["rule"] for it in findings_of_files()}

    agree.write_tree(Path.cwd(), change.after, change.before)
    commit()
    rules = warned()
    if not rules:
        return None
    if passes_job():
        return [f"the job passes, despite {', '.join(sorted(rules))}"]

    # The mock would also run what a real manager refuses.
    if any(it["stops"] == "deploy" for it in findings_of_files()) or not start_manager(stacks):
        return []
    agree.write_tree(Path.cwd(), change.before, change.after)
    commit()
    blocking = new_findings(f"{JOB[1]} --format json -s shop") & (rules - old_rules)
    return [f"the job stops the repair for {rule}" for rule in sorted(blocking - warned_without_history())]


def warned_without_history() -> set[str]:
    """Like `warned`, for a repository that has only the last two versions, and so cannot recognize a revert."""
    Path(".git/shallow").write_text(subprocess.check_output(["git", "rev-parse", "HEAD~1"], text=True))
    return warned()


def read_options(usage: str | None) -> argparse.Namespace:
    """Reads the command line of a law that tries `changes`."""
    parser = argparse.ArgumentParser(usage=usage)
    parser.add_argument("program", type=os.path.abspath)
    parser.add_argument("--only", metavar="WORD", default="", help="use only the changes with this in their name")
    parser.add_argument("--one-in", metavar="N", type=int, default=1, help="use only one of every N examples")
    options = parser.parse_args()
    # The mocks take the program from here.
    sys.argv[1:] = [options.program]
    return options


def main() -> None:
    options = read_options(__doc__)
    right = total = 0
    with tempfile.TemporaryDirectory() as home:
        os.environ |= {"HOME": home, "DOCKER_HOST": f"unix://{home}/none.sock", "SWARM_PLAN": options.program}
        for change in changes(options.program, options.only, options.one_in):
            found = violations(change)
            total += found is not None
            right += found == []
            for violation in found or []:
                print(f"{change.name}: {violation}", flush=True)
        os.chdir(HERE)
    print(f"right {right} of {total}")
    sys.exit(not total or right < total)


if __name__ == "__main__":
    main()
