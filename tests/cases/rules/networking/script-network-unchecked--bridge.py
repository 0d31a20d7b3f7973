"""A bridge is an error only if the deploy cannot get past the command otherwise. A listed network decides instead."""
from mocks import commit, put, run


def expect_levels(script: str, *levels: str) -> None:
    put("deploy.sh", f"#!/bin/sh\n{script}\ndocker stack deploy -c stack.yml shop\n")
    result = run("check --format json")
    found = tuple(it["severity"] for it in result.findings("warning"))
    result.expect(found == levels, f"has {found} for {script!r}")


put("stack.yml", "services: {web: {image: 'example/web:1.4', networks: [edge]}}\nnetworks: {edge: {external: true}}\n")
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
commit()
CREATE = "docker network create"
expect_levels(f"set -eu\n{CREATE} edge", "error")
run("check --new --changed").exits(1).says("deploy.sh:3")
expect_levels(f"{CREATE} -d bridge edge", "warning")
expect_levels(f"set -e\n{CREATE} edge || true", "warning")
expect_levels(f"set -e\ndocker network inspect edge || {CREATE} edge", "warning")
expect_levels(f'set -e\nif [ -n "$FIRST" ]; then\n{CREATE} edge\nfi', "warning")
for harmless in ("-d bridge --scope swarm edge", '-d "$DRIVER" edge', "$OPTIONS edge", "edge\ndocker network rm edge", "other"):
    expect_levels(f"set -e\n{CREATE} {harmless}")
expect_levels(f"{CREATE} -d overlay edge || (docker network rm edge; {CREATE} edge)")
expect_levels(f"{CREATE} edge\nexport DOCKER_HOST=ssh://swarm.example.org")

NODES = "nodes: {m1: {role: manager}}\n"
put("nodes.yml", NODES)
expect_levels(f"set -e\n{CREATE} edge", "error")
OVERLAP = f"set -e\n{CREATE} -d overlay --subnet 10.0.0.0/16 edge"
put("nodes.yml", NODES + "networks: {ingress: {subnet: 10.0.0.0/24}}\n")
expect_levels(OVERLAP, "error")
expect_levels(f"{OVERLAP} || true", "warning")
put("nodes.yml", NODES + "networks: {ingress: {subnet: 10.0.0.0/24}, edge: {driver: overlay}}\n")
expect_levels(f"{OVERLAP} || true")
expect_levels(f"{CREATE} edge || true")
