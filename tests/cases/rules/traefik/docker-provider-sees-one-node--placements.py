"""A route in container labels gets a warning exactly if its service can run on a known node that no Traefik watches."""
from mocks import put
from variants import findings_of

STACK = """services:
  proxy:
    image: traefik:v3.6
    command: [--providers.docker=true, --entrypoints.web.address=:80]
    volumes: ["/var/run/docker.sock:/var/run/docker.sock:ro"]
    deploy: {PROXY}
  socket:
    image: example/socket-proxy:1.0
    deploy: {placement: {constraints: [node.hostname == w1]}}
  site:
    image: example/site:3.1
    labels:
      traefik.http.routers.site.rule: Host(`www.example.org`)
      traefik.http.services.site.loadbalancer.server.port: "8000"
    deploy: {SITE}
"""
MANAGER = "placement: {constraints: [node.role == manager]}"
WORKERS = "placement: {constraints: [node.role == worker]}"
FIRST_WORKER = "placement: {constraints: [node.hostname == w1]}"
THROUGH_SOCKET = ("--providers.docker=true", '"--providers.docker.endpoint=tcp://socket:2375"')


def severities(proxy: str, site: str, *replacements: str) -> list[str]:
    found = findings_of("traefik-without-swarm-mode", STACK, "PROXY", proxy, "SITE", site, *replacements)
    return [it["severity"] for it in found]


assert severities(MANAGER, WORKERS) == [], "the nodes are not known"
put("nodes.yml", "nodes: {m1: {role: manager}}\n")
assert severities("", "") == []

put("nodes.yml", "nodes: {m1: {role: manager}, w1: {}, w2: {}}\n")
for proxy, site in [(MANAGER, ""), ("", ""), ("", MANAGER), (f"mode: global, {WORKERS}", ""), (MANAGER, f"mode: global, {WORKERS}")]:
    assert severities(proxy, site) == ["warning"], (proxy, site)
for proxy, site in [
    (f"mode: global, {WORKERS}", WORKERS),
    ("replicas: 3", ""),
    (MANAGER, "mode: global"),
    (MANAGER, "replicas: 0"),
    (MANAGER, 'placement: {constraints: ["node.hostname == ${NODE}"]}'),
    ('placement: {constraints: ["node.hostname == ${NODE}"]}', MANAGER),
]:
    assert severities(proxy, site) == [], (proxy, site)

assert severities(MANAGER, WORKERS, "www.example.org", "${HOST}") == ["warning"]
assert severities(MANAGER, WORKERS, "    labels:\n", '    labels:\n      traefik.enable: "false"\n') == []
assert severities(MANAGER, MANAGER, *THROUGH_SOCKET) == ["warning"]
assert severities(MANAGER, FIRST_WORKER, *THROUGH_SOCKET) == []
