"""A repository that deploys one stack to staging and to production, and mock swarms for it."""
from __future__ import annotations

import hashlib
import json
from pathlib import Path

from mocks import Engine, commit, put

STACK = """
services:
  web:
    image: example/web:1.4
    environment: {SITE: "${SITE}"}
    deploy: {replicas: "${COPIES}"}
"""
SITES = {"staging": "test.example.org", "production": "www.example.org"}
COPIES = {"staging": 1, "production": 3}


def repository(staging: str = "--context staging", production: str = "--context production") -> None:
    """Commits the stack, and a script that deploys each environment with these options of the Docker CLI."""
    put("stack.yml", STACK)
    for name, site in SITES.items():
        put(f"{name}.env", f"SITE={site}\nCOPIES={COPIES[name]}\n")
    put("deploy.sh", f"""
        (set -a; . ./staging.env; docker {staging} stack deploy -c stack.yml shop)
        (set -a; . ./production.env; docker {production} stack deploy -c stack.yml shop)
    """)
    commit()


def swarm(environment: str, *, copies: int | None = None, has_context: bool = True) -> Engine:
    """Starts a manager that runs an environment, and creates a Docker context of the same name for it."""
    engine = Engine()
    text = STACK.replace("${SITE}", SITES[environment])
    engine.deploy(text.replace('"${COPIES}"', str(copies or COPIES[environment])))
    if has_context:
        folder = Path.home() / ".docker/contexts/meta" / hashlib.sha256(environment.encode()).hexdigest()
        endpoints = {"docker": {"Host": engine.host}}
        put(f"{folder}/meta.json", json.dumps({"Name": environment, "Metadata": {}, "Endpoints": endpoints}))
    return engine
