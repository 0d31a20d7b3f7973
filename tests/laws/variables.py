#!/usr/bin/env python3
"""variables.py SWARM-PLAN [--only WORD] [--one-in N]: does a variable hide only what depends on its value?

Most real stacks have variables that are set only at deploy time. This takes the changes of job.py and `EDITS`, and writes
one part of both versions with such a variable, such as `${DATA_ROOT}/db` for `/srv/db`. The variable has the same value before and
after. The laws, by the names under which their violations are printed:

  kept     A warning or error of `diff HEAD~1` remains, unless `DEPENDS` lists its rule, or one variable replaces another.
  added    No warning or error is added.
  certain  A service that restarts is not merely one that might restart, unless the edit is in the part that the variable fills.

Prints each violation, and `right N of M`.
"""

from __future__ import annotations

import os
import re
import sys
import tempfile
from collections.abc import Callable, Iterator
from pathlib import Path

sys.dont_write_bytecode = True
HERE = Path(__file__).resolve().parent
sys.path.insert(0, str(HERE.parent / "cases/support"))
from mocks import attempt, commit, objects

import agree
import job


def named(prefix: str, value: str) -> str:
    """Equal values get one variable, as they would in a real stack."""
    return "${" + prefix + "_" + re.sub(r"\W", "_", value).upper() + "}"


SPELLINGS: dict[str, Callable[[str], str]] = {
    "root": lambda it: re.sub(r"""(?<![\w:=/}.-])/(?:srv|mnt|opt|data)(?=/[^\s:"',\]]*:/)""", "${DATA_ROOT}", it),
    "registry": lambda it: re.sub(r"(image: )(?:example/|registry\.example\.\w+/)", r"\1${REGISTRY}/", it),
    "domain": lambda it: re.sub(r"(Host\(`\w+\.)example\.\w+", r"\1${DOMAIN}", it),
    "published": lambda it: re.sub(r"""(["'])(\d+)(:\d+(?:/\w+)?["'])""", lambda m: m[1] + named("PORT", m[2]) + m[3], it),
    "node": lambda it: re.sub(r"(node\.hostname ?== ?)([\w-]+)", lambda m: m[1] + named("NODE", m[2]), it),
    "elsewhere": lambda it: re.sub(r"(?m)^(    image: .*\n)", r"\1    domainname: ${ZONE}\n", it),
}
# For each spelling, the rules that need the value of its variable.
DEPENDS = {
    "domain": {"healthcheck-through-proxy"},
    "elsewhere": {"key-ignored", "unused-ignore"},
    "node": {"data-left-behind", "nginx-proxy-on-other-node"},
    "published": {
        "address-filter-behind-mesh", "compose-output-refused", "kafka-listener-unreachable", "node-service-port",
        "required-port-closed", "route-removed", "secret-unreadable-by-user", "swarm-reserved-port",
    },
}

STORE = """services:
  files:
    image: example/files:3.1
    volumes: ["/srv/shop/files:/data"]
    deploy: {placement: {constraints: [node.hostname == birch]}}
  db:
    image: postgres:16
    environment: {POSTGRES_PASSWORD_FILE: /run/secrets/db}
    secrets: [db]
    volumes: ["/srv/shop/db:/var/lib/postgresql/data"]
    deploy: {placement: {constraints: [node.hostname == cedar]}}
secrets: {db: {external: true}}
"""
# Name: a text of `STORE`, and what replaces it.
EDITS = {
    "directory of a database moves": ("/srv/shop/db", "/srv/db"),
    "directory of an application moves": ("/srv/shop/files", "/srv/files"),
    "database loses its directory": ('    volumes: ["/srv/shop/db:/var/lib/postgresql/data"]\n', ""),
    "database loses its node": ("    deploy: {placement: {constraints: [node.hostname == cedar]}}\n", ""),
    "database gets a replica": ("deploy: {placement: {constraints: [node.hostname == cedar]}}", "deploy: {replicas: 2, placement: {constraints: [node.hostname == cedar]}}"),
    "database starts first": ("deploy: {placement: {constraints: [node.hostname == cedar]}}", "deploy: {update_config: {order: start-first}, placement: {constraints: [node.hostname == cedar]}}"),
    "database with a directory is upgraded": ("postgres:16", "postgres:17"),
    "database is published": ("    secrets: [db]\n", '    secrets: [db]\n    ports: ["5432:5432"]\n'),
    "application gets a command": ("files:3.1\n", 'files:3.1\n    command: [serve, "--root=/data"]\n'),
}


def changes(program: str, only: str, one_in: int) -> Iterator[agree.Change]:
    """All edits, and one in so many of the examples."""
    script = {"deploy.sh": b"docker stack deploy -c stack.yml shop\n"}
    yield from [it for _, it in agree.changes_of_pages(program) if it and not it.variables and only in it.name][::one_in]
    for stack, edits in ((job.SITE, job.EDITS), (STORE, EDITS)):
        for name, (old, new) in edits.items():
            assert stack.count(old) == 1, name
            if only in name:
                yield agree.Change(name, *(script | {"stack.yml": it.encode()} for it in (stack, stack.replace(old, new))), {})


def respelled(files: agree.Files, spell: Callable[[str], str]) -> agree.Files:
    def text(content: bytes) -> bytes:
        # In brackets, YAML needs quotes around the braces of a variable.
        written = spell(content.decode(errors="surrogateescape"))
        written = re.sub(r"""(?<=[\[,])( ?)([^\s"'\[\],][^"'\[\],\n]*\$\{\w+\}[^"'\[\],\n]*)(?=[\],])""", r'\1"\2"', written)
        return written.encode(errors="surrogateescape")

    return {name: text(it) if name in ("stack.yml", "blog.yml", "override.yml") and spell(it.decode(errors="replace")) != it.decode(errors="replace") else it
            for name, it in files.items()}


def answer(before: agree.Files, after: agree.Files) -> tuple[set[str], dict[str, str]]:
    """The rules that `diff` warns about, and the outcome of each service."""
    os.chdir(tempfile.mkdtemp(dir=Path.home()))
    agree.write_tree(Path.cwd(), before)
    commit()
    agree.write_tree(Path.cwd(), after, before)
    commit()
    diff = attempt("diff HEAD~1 --format json")
    found = list(objects(diff.report)) if diff.code < 2 else []
    return ({it["rule"] for it in found if it.get("severity") in agree.LEVELS and "rule" in it},
            {it["name"]: it["outcome"] for it in found if it.get("object") == "service" and "outcome" in it})


def violations(change: agree.Change) -> Iterator[list[str]]:
    """One list for each spelling that applies to the change."""
    literal = None
    for name, spell in SPELLINGS.items():
        before, after = respelled(change.before, spell), respelled(change.after, spell)
        if after == change.after:
            continue
        rules, outcomes = literal = literal or answer(change.before, change.after)
        if not rules and "restart" not in outcomes.values() or rules & {"yaml-syntax", "duplicate-key"}:
            continue
        got, got_outcomes = answer(before, after)
        is_replaced = variables(before) - variables(after) and variables(after) - variables(before)
        broken = [] if is_replaced else [f"kept: {it}" for it in sorted(rules - got - DEPENDS.get(name, set()))]
        broken += [f"added: {it}" for it in sorted(got - rules - DEPENDS.get(name, set()))]
        if variables(before) == variables(after):
            broken += [f"certain: {it}" for it in outcomes if outcomes[it] == "restart" and got_outcomes.get(it) == "unknown"]
        yield [f"{change.name}, {name}: {it}" for it in broken]


def variables(files: agree.Files) -> set[bytes]:
    return {it for content in files.values() for it in re.findall(rb"\$\{\w+\}", content)}


def main() -> None:
    options = job.read_options(__doc__)
    right = total = 0
    with tempfile.TemporaryDirectory() as home:
        os.environ |= {"HOME": home, "DOCKER_HOST": f"unix://{home}/none.sock", "SWARM_PLAN": options.program}
        for change in changes(options.program, options.only, options.one_in):
            for broken in violations(change):
                total, right = total + 1, right + (not broken)
                print(*broken, sep="\n", end="\n" * bool(broken), flush=True)
        os.chdir(HERE)
    print(f"right {right} of {total}")
    sys.exit(not total or right < total)


if __name__ == "__main__":
    main()
