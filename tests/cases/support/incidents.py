"""A shop with a database on the mock Engine, for deploys during an incident."""
from __future__ import annotations

from mocks import Engine, Registry, commit, put
from releases import past_task

GATE = "diff --live --new --fail-on warning shop"
NO_NODE = "no suitable node (scheduling constraints not satisfied on 2 nodes)"

registry = Registry()
GOOD, BAD, BAD_AGAIN, FIXED = (registry.push(f"till:{it}") for it in ("a1", "b2", "c3", "d4"))
registry.images[BAD_AGAIN] = registry.images[BAD]
POSTGRES = registry.push("postgres:16.4")


def with_digest(image: str) -> str:
    return f"{image}@{registry.images[image]['Descriptor']['digest']}"


def database(constraint: str = "node.labels.store == main", size: str = "replicas: 1", more: str = "") -> str:
    """Returns the keys of a PostgreSQL service with a local volume."""
    return (f"image: '{POSTGRES}', environment: {{POSTGRES_PASSWORD_FILE: /run/secrets/db}}, secrets: [db], "
            f"volumes: ['data:/var/lib/postgresql/data'], deploy: {{{size}, placement: {{constraints: [{constraint}]}}}}, {more}")


def stack(**services: str) -> str:
    """Returns a stack file with these services, each given as the keys of a flow mapping."""
    text = "services:\n" + "".join(f"  {name}: {{{keys}}}\n" for name, keys in services.items())
    if "db" in services:
        text += "volumes: {data: {}}\nsecrets: {db: {external: true}}\n"
    return text


def deployed(text: str) -> Engine:
    """Commits a stack file and its deploy command, and returns a swarm that has its services without any task."""
    put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
    put("stack.yml", text)
    commit()
    engine = Engine(registry)
    engine.deploy(text, running=False)
    return engine


def lose_node(engine: Engine, node: str, service: str, slot: int = 1) -> None:
    """Lets a node with the label `store=main` die under a task. Swarm still lists that task as running."""
    engine.node(node)["Spec"]["Labels"]["store"] = "main"
    engine.node(node)["Status"]["State"] = "down"
    past_task(engine, service, "running", 3000, 2990, desired="shutdown", node=node, slot=slot)
