"""Following the first help of each common rule cures its finding, and adds no error or warning that the help did not announce."""
import re
from dataclasses import dataclass, field

from mocks import commit, expect, put, run

SITE = """services:
  proxy:
    image: traefik:v3.5.2
    command:
      - --providers.swarm.exposedByDefault=false
      - --providers.swarm.network=shop_default
      - --entrypoints.web.address=:80
      # proxy.command
    ports:
      - "80:80"
      # proxy.ports
    volumes: ["/var/run/docker.sock:/var/run/docker.sock:ro"]
    deploy: {placement: {constraints: [node.role == manager]}}
  web:
    image: example/web:1.4
    environment:
      - DB_HOST=db
      - CACHE_URL=redis://cache:6379
      # web.environment
    healthcheck: {test: [CMD, /app/health], interval: 5s}
    # web
    deploy:
      replicas: 2
      labels:
        - traefik.enable=true
        - traefik.http.routers.web.rule=Host(`shop.example.org`)
        - traefik.http.services.web.loadbalancer.server.port=8000
        # web.labels
  admin:
    image: example/admin:1.4
    healthcheck: {test: [CMD, /app/health], interval: 5s}
    # admin
    deploy:
      replicas: 1
      # admin.deploy
  cache:
    image: redis:7.4.2
    # cache
  db:
    image: postgres:17.2
    environment:
      POSTGRES_PASSWORD_FILE: /run/secrets/db
    secrets: [db]
    volumes: ["data:/var/lib/postgresql/data"]
    # db
    deploy:
      placement: {constraints: [node.hostname == w1]}
      # db.deploy
secrets:
  db: {external: true}
  # secrets
volumes:
  data: {}
  # volumes
# top
"""
PASSWORD = "Hq4zLm82TxB7"
SECRET_FILE = "      POSTGRES_PASSWORD_FILE: /run/secrets/db\n    secrets: [db]\n"
DATA = '    volumes: ["data:/var/lib/postgresql/data"]\n'
PIN = "placement: {constraints: [node.hostname == w1]}"
ROUTE = "labels: [traefik.enable=true, 'traefik.http.routers.%s.rule=Host(`admin.example.org`)', traefik.http.services.admin.loadbalancer.server.port=80]"
DASHBOARD = """    secrets: [users]
    deploy:
      placement: {constraints: [node.role == manager]}
      labels:
        - traefik.enable=true
        - traefik.http.services.dashboard.loadbalancer.server.port=8080
        - traefik.http.routers.dashboard.rule=Host(`proxy.example.org`)
        - traefik.http.routers.dashboard.service=api@internal
        - traefik.http.routers.dashboard.middlewares=login
        - traefik.http.middlewares.login.basicauth.usersfile=/run/secrets/users
"""
Edits = dict[str, str]


@dataclass
class Advice:
    """A mistake in `SITE`, a pattern for its first help, and the edit that this describes. Both replace each key with its value."""

    mistake: Edits
    words: str
    edit: Edits
    # The rules that the help warns of, each with a pattern for that warning.
    announced: dict[str, str] = field(default_factory=dict)


ADVICE = {
    "secret-in-environment": Advice({SECRET_FILE: f"      POSTGRES_PASSWORD: {PASSWORD}\n"}, "use a Docker secret", {
        f"      POSTGRES_PASSWORD: {PASSWORD}\n": SECRET_FILE}),
    "server-stays-down": Advice({"# db.deploy": "restart_policy: {condition: on-failure}"}, "`any`", {"on-failure": "any"}),
    "insecure-admin-interface": Advice(
        {"# proxy.command": "- --api.insecure=true", "# proxy.ports": '- "8080:8080"'}, "(?s)`--api.dashboard=true`.*port with a router.*usersfile",
        {"api.insecure": "api.dashboard", '- "8080:8080"': "", "# secrets": "users: {external: true}",
         "    deploy: {placement: {constraints: [node.role == manager]}}\n": DASHBOARD}),
    "restart-max-attempts": Advice({"# admin.deploy": "restart_policy: {delay: 5s, max_attempts: 3}"}, "remove `max_attempts`", {
        ", max_attempts: 3": ""}),
    "database-port-published": Advice({"# db\n": 'ports: ["5432:5432"]\n'}, "remove the port", {'ports: ["5432:5432"]': ""}),
    "image-latest-tag": Advice({"postgres:17.2": "postgres"}, "version that is currently running", {"image: postgres": "image: postgres:17.2"}),
    "image-moved": Advice({"redis:7.4.2": "bitnami/redis:7.4.2"}, "bitnamilegacy/redis", {"bitnami/": "bitnamilegacy/"}),
    "key-ignored": Advice({"# cache": "shm_size: 256m"}, "tmpfs", {
        "shm_size: 256m": "volumes: [{type: tmpfs, target: /dev/shm, tmpfs: {size: 268435456}}]"}),
    "quotes-in-value": Advice({"# web.environment": '- MODE="production"'}, "quotes", {'"production"': "production"}),
    "data-outside-volume": Advice({DATA: ""}, "mount a named volume at", {"    # db\n": DATA}, {"data-left-behind": "start empty"}),
    "database-without-password": Advice({"# cache": 'ports: ["6379:6379"]'}, "remove the port", {'ports: ["6379:6379"]': ""}),
    "local-volume-unpinned": Advice({PIN: "replicas: 1"}, "`node.hostname` constraint", {"# db.deploy": PIN}),
    "traefik-reference-unknown": Advice(
        {"# web.labels": "- traefik.http.middlewares.compress.compress=true\n        - traefik.http.routers.web.middlewares=compres"},
        "`compress`", {"=compres\n": "=compress\n"}),
    "traefik-router-conflict": Advice({"# admin.deploy": ROUTE % "web"}, "name", {ROUTE % "web": ROUTE % "admin"}),
    "secret-in-config": Advice(
        {"# web\n": "configs: [{source: key, target: /app/tls.key}]\n", "# top": "configs: {key: {file: ./tls.key}}"},
        "external Docker secret",
        {"configs: [": "secrets: [", "configs: {key: {file: ./tls.key}}": "", "# secrets": "key: {external: true}"}),
    "image-data-path-moved": Advice({"postgres:17.2": "postgres:18.1"}, "version that wrote the data", {"postgres:18.1": "postgres:17.2"}),
    "single-writer-start-first": Advice({"# db.deploy": "update_config: {order: start-first}"}, "stop-first", {"start-first": "stop-first"}),
    "secret-in-env-file": Advice({SECRET_FILE: "      TZ: UTC\n    env_file: db.env\n"}, "a Docker secret", {
        "    env_file: db.env\n": SECRET_FILE}),
    "volume-shared-by-services": Advice(
        {"# admin\n": 'volumes: ["files:/srv/files"]\n', "# cache": 'volumes: ["files:/srv/files"]', "# volumes": "files: {}"},
        "node|constraint", {"# admin.deploy": PIN, "redis:7.4.2\n": f"redis:7.4.2\n    deploy: {{{PIN}}}\n"}),
    "duplicate-key": Advice({"# admin.deploy": "replicas: 2"}, "remove|merge|keep", {"      replicas: 1\n": ""}),
    "secret-in-command": Advice({"# cache": f"command: redis-server --requirepass {PASSWORD}"}, "secret", {
        f"command: redis-server --requirepass {PASSWORD}":
            "command: [sh, -c, 'exec docker-entrypoint.sh redis-server --requirepass \"$$(cat /run/secrets/cache)\"']\n    secrets: [cache]",
        "# secrets": "cache: {external: true}"}),
    "wrong-type": Advice({"# admin\n": "user: 1000\n"}, "quote", {"user: 1000": 'user: "1000"'}),
    "port-host-ip-ignored": Advice({"# admin\n": 'ports: ["127.0.0.1:9000:80"]\n'}, "remove the port", {'ports: ["127.0.0.1:9000:80"]': ""}),
    "traefik-network-unknown": Advice({"# web.labels": "- traefik.swarm.network=shop_defualt"}, "full name of a network", {"defualt": "default"}),
    "service-labels-wrong-level": Advice({"# admin\n": ROUTE % "admin" + "\n"}, "deploy", {
        ROUTE % "admin": "", "# admin.deploy": ROUTE % "admin"}),
}


def edited(text: str, edits: Edits) -> str:
    for old, new in edits.items():
        expect(text.count(old) == 1, f"the stack does not have {old!r} once")
        text = text.replace(old, new)
    return text


def problems(command: str) -> set[str]:
    report = run(f"{command} --format json").report
    parts = [report] if "findings" in report else [it["diff"] for it in report["stacks"]]
    findings = [it for part in parts for it in part["findings"]]
    return {it["rule"] for it in findings if it["severity"] in ("error", "warning")}


put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("nodes.yml", "nodes:\n  m1: {role: manager}\n  w1: {}\n  w2: {}\n")
put("db.env", f"POSTGRES_PASSWORD={PASSWORD}\n")
put("tls.key", "-----BEGIN PRIVATE KEY-----\n" + "MIIEvQIBADANBgkqhkiG9w0BAQEFAASCBKcwggSjAgEAAoIBAQC7\n" * 4 + "-----END PRIVATE KEY-----\n")
failures = []
for rule, advice in ADVICE.items():
    put("stack.yml", f"{SITE}# {rule}\n")
    commit()
    put("stack.yml", faulty := edited(SITE, advice.mistake))
    commit()
    findings = run("check --format json").report["findings"]
    finding = next((it for it in findings if it["rule"] == rule), {"help": "no finding", "notes": []})
    if not re.search(advice.words, finding["help"].partition("\nor")[0]):
        failures.append(f"{rule}: the first help is not /{advice.words}/: {finding['help']}")
    before = {it["rule"] for it in findings if it["severity"] != "info"}

    put("stack.yml", edited(faulty, advice.edit))
    text = " ".join([finding["help"], *finding["notes"]])
    expected = before - {rule} | {name for name, words in advice.announced.items() if re.search(words, text)}
    if unexpected := (problems("check") | problems("diff HEAD")) - expected:
        failures.append(f"{rule}: after its help, there is {sorted(unexpected)}: {text}")
expect(not failures, "\n".join(failures))
