"""Edits of the site in `traefik_site` that do no harm: company for a harmful one, and values that become unknown."""
from __future__ import annotations

from collections.abc import Callable

from support.traefik_site import ROUTER, labels, service
from support.world import Tree, World

Edit = Callable[[World], object]


def mount(name: str, volume: str) -> Callable[[Tree], object]:
    return lambda keys: keys.setdefault("volumes", []).append(f"/srv/{name}:{volume}")


# Edits of any service that neither do harm nor repair one.
COMPANY: dict[str, Callable[[Tree], object]] = {
    "variable": lambda keys: keys.setdefault("environment", {}).update(TZ="UTC"),
    "mount": mount("exports", "/exports:ro"),
    "limit": lambda keys: keys.setdefault("deploy", {}).update(resources={"limits": {"memory": "2G"}}),
    "logging": lambda keys: keys.update(logging={"driver": "json-file", "options": {"max-size": "5m"}}),
    "grace": lambda keys: keys.update(stop_grace_period="40s"),
}

# A value moves into a variable that only the deploy knows. It may well stay the same.
HIDINGS: dict[str, Edit] = {
    "rule": lambda it: labels(it).update({f"{ROUTER}.rule": "${STORE_RULE}"}),
    "login": lambda it: labels(it).update({f"{ROUTER}.middlewares": "${STORE_MIDDLEWARES}"}),
    "version": lambda it: service(it, "ledger").update(image="postgres:${LEDGER_VERSION}"),
    "node": lambda it: service(it, "ledger")["deploy"].update(placement={"constraints": ["node.hostname == ${LEDGER_NODE}"]}),
    "published-port": lambda it: service(it, "proxy").update(ports=["80:80", "${HTTPS_PORT}:443"]),
}
