"""Dokploy adds `traefik.swarm.network` for a domain, which only a service without a router of its own can need."""
from edits import web
from mocks import Run, put, run

DOCKER = "traefik.docker.network=dokploy-network"


def check(*labels: str, network: str = "dokploy-network") -> Run:
    service = web(f"networks: [{network}]", "deploy:", "  labels:", *(f"    - {it}" for it in labels))
    put("docker-compose.yml", f"{service}networks:\n  {network}: {{external: true}}\n")
    return run("check --select traefik-labels-mixed --show info")


check(DOCKER).verdict("✓").says("info: if Dokploy manages a domain of `web`.*with `traefik.swarm`")
check(DOCKER, "traefik.http.routers.web.rule=Host(`shop.example.org`)").verdict("✓").lacks("Dokploy")
check(DOCKER, "traefik.enable=false").verdict("✓").lacks("Dokploy")
check("traefik.swarm.network=dokploy-network").verdict("✓").lacks("Dokploy")
check("traefik.docker.network=edge", network="edge").verdict("✓").lacks("Dokploy")
