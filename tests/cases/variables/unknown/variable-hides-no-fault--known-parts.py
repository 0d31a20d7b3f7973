"""A finding stays if a variable fills a part of the value that it does not depend on, and goes if it does depend on it."""
from variants import findings_of

APP = "image: example/app:1.4"
TRAEFIK = """image: traefik:v3.6
    volumes: ["/var/run/docker.sock:/var/run/docker.sock:ro"]
    command: [--providers.swarm=true, --api=true, "--entrypoints.web.address=:80"]"""


def routed(**labels: str) -> str:
    lines = "".join(f"\n        traefik.http.routers.panel.{name}: {value}" for name, value in labels.items())
    return f"{TRAEFIK}\n    deploy:\n      labels:\n        traefik.http.services.panel.loadbalancer.server.port: '80'{lines}"


# The rule, the keys of a service, a part that the finding does not need, and a part that it needs.
FAULTS = [
    ("routed-without-login", routed(rule="Host(`panel.example.org`)", service="api@internal"),
     "panel.example.org", "Host(`panel.example.org`)"),
    ("traefik-rule-invalid", routed(rule="Host(`example.org`) && PathPrefix(`admin`)"), "example.org", "admin"),
    ("traefik-reference-unknown", routed(rule="Host(`example.org`)", middlewares="absent,spare"), "spare", "absent,spare"),
    ("traefik-entrypoint-unknown", routed(rule="Host(`example.org`)", entrypoints="spare,secure"), "spare", "spare,secure"),
    ("traefik-options-ignored", f"{TRAEFIK}\n    environment: ['TRAEFIK_LOG_LEVEL=DEBUG']", "DEBUG", "TRAEFIK_LOG_LEVEL"),
    ("healthcheck-tool-missing", "image: traefik:v3.6\n    healthcheck: {test: 'curl -f http://localhost:8082/'}", "8082", "curl"),
    ("healthcheck-misread", f"{APP}\n    healthcheck: {{test: 'CMD curl -f http://localhost:8082/'}}", "8082", "CMD"),
    ("healthcheck-misread", f"{APP}\n    healthcheck: {{test: [CMD, curl, 'localhost:8082', '||', exit, '1']}}", "8082", "||"),
    ("healthcheck-misread", f"{APP}\n    healthcheck: {{test: ['curl localhost:8082']}}", "8082", "curl localhost:8082"),
    ("command-in-one-word", f"{APP}\n    command: ['serve --port 8082']", "8082", "serve --port 8082"),
    ("command-in-one-word", f"{APP}\n    command: migrate && serve --port 8082", "8082", "&&"),
    ("curl-pipe-shell", f"{APP}\n    command: [sh, -c, 'curl https://example.org/setup | sh']", "example.org", "curl"),
    ("quotes-in-value", f'{APP}\n    environment:\n      - TITLE="Orchard"', "Orchard", '"Orchard"'),
    ("secret-path-as-value", "image: postgres:17\n    environment: {POSTGRES_PASSWORD: '/run/secrets/login'}", "login", "/run/secrets"),
    ("env-and-file-both-set", "image: postgres:17\n    environment: {POSTGRES_USER: 'owner', POSTGRES_USER_FILE: '/etc/login'}",
     "login", "owner"),
    ("heap-exceeds-limit", ("image: redis:7\n    command: redis-server --maxmemory 2gb --port 6380\n"
     "    deploy: {resources: {limits: {memory: 1G}}}"), "6380", "2gb"),
    ("extra-host-invalid", f"{APP}\n    extra_hosts: ['printer:office.example.org']", "printer", "office.example.org"),
    ("service-name-unresolvable", f"{APP}\n    logging: {{driver: gelf, options: {{gelf-address: 'udp://other:12201'}}}}", "12201", "other"),
    ("constraint-unsatisfiable", f"{APP}\n    deploy: {{placement: {{constraints: ['node.lables.zone == north']}}}}", "north", "lables"),
    ("node-service-port", f"{APP}\n    ports: ['22:8082']", "8082", "22"),
    ("swarm-reserved-port", f"{APP}\n    ports: ['2377:8082']", "8082", "2377"),
    ("port-conflict", f"{APP}\n    ports: ['9100:8082']", "8082", "9100"),
    ("dnsrr-with-ingress-port", f"{APP}\n    ports: ['80:8082']\n    deploy: {{endpoint_mode: 'dnsrr'}}", "8082", "dnsrr"),
]

wrong = []
for rule, keys, spare, needed in FAULTS:
    written, without_spare, without_needed = (
        bool(findings_of(rule, f"services:\n  other:\n    {APP}\n    ports: ['9100:80']\n  web:\n    {it}\n"))
        for it in (keys, keys.replace(spare, "${VALUE}"), keys.replace(needed, "${VALUE}"))
    )
    if not written or not without_spare or without_needed:
        wrong.append((rule, spare, written, without_spare, without_needed))
assert not wrong, wrong

for host in ("${NAME}.lan", "panel.${LAN_DOMAIN}"):
    private = routed(rule=f"Host(`{host}`)", service="api@internal")
    assert not findings_of("routed-without-login", f"services:\n  web:\n    {private}\n")
