"""The help, the fix and the rules agree on whether a service reads a `_FILE` variable."""
from pathlib import Path

from edits import web
from mocks import Run, commit, put, run

VALUE = "Zr2LwX5nVb7TkP0sHd3YfG6jMc9AeU1o"


def check(image: str, variable: str, *settings: str, options: str = "") -> Run:
    put("stack.yml", web(f"environment: {{{variable}}}", *settings, image=image) + "secrets: {key: {external: true}}\n")
    return run(f"check stack.yml {options}")


def is_fixed(image: str, name: str, *settings: str) -> bool:
    check(image, f"{name}: {VALUE}", *settings).says("secret-in-environment")
    commit()
    run("check stack.yml --fix --unsafe-fixes")
    return VALUE not in Path("stack.yml").read_text()


for old, new, name, file in (
    ("cloudflare/cloudflared:2025.2.1", "cloudflare/cloudflared:2025.4.0", "TUNNEL_TOKEN", "_FILE"),
    ("clickhouse/clickhouse-server:23.8", "clickhouse/clickhouse-server:24.3", "CLICKHOUSE_PASSWORD", "_FILE"),
    ("outlinewiki/outline:1.6.1", "outlinewiki/outline:1.7.0", "SECRET_KEY", "_FILE"),
    ("ghost:6.10", "ghost:6", "database__connection__password", "_FILE"),
    ("grafana/grafana:13.1.0-distroless", "grafana/grafana:13.1.0", "GF_SECURITY_ADMIN_PASSWORD", "__FILE"),
):
    assert not is_fixed(old, name), old
    assert is_fixed(new, name), new
    check(old, f"{name}{file}: /run/secrets/key", "secrets: [key]").says("file-variable-unsupported")
    check(new, f"{name}{file}: /run/secrets/key", "secrets: [key]").lacks("file-variable-unsupported")

assert not is_fixed("cloudflare/cloudflared:${TAG}", "TUNNEL_TOKEN")
assert not is_fixed("mysql:8.4", "MYSQL_PASSWORD", "command: sh -c 'mysqldump shop'")
assert not is_fixed("postgres:17", "POSTGRES_PASSWORD", "entrypoint: /start.sh")
assert is_fixed("postgres:17", "POSTGRES_PASSWORD", "entrypoint: [sh, -c, 'exec docker-entrypoint.sh postgres']")
BOTH = f"POSTGRES_PASSWORD: {VALUE}, POSTGRES_PASSWORD_FILE: /run/secrets/key"
check("postgres:17", BOTH, "secrets: [key]").says("env-and-file-both-set")
check("postgres:17", BOTH, "secrets: [key]", "command: pg_dump").lacks("env-and-file-both-set")

AUTHENTIK = "ghcr.io/goauthentik/server:2025.10"
for variable in (f"AUTHENTIK_SECRET_KEY: {VALUE}", "AUTHENTIK_SECRET_KEY: /run/secrets/key", "AUTHENTIK_SECRET_KEY_FILE: /run/secrets/key"):
    check(AUTHENTIK, variable, "secrets: [key]").says("help: .*file:///run/secrets/")
check(AUTHENTIK, "AUTHENTIK_SECRET_KEY: 'file:///run/secrets/key'", "secrets: [key]").verdict("✓")
check("traefik:v3.6", "AWS_SECRET_ACCESS_KEY_FILE: /run/secrets/key", "secrets: [key]").says("AWS_SHARED_CREDENTIALS_FILE")

for image, secret, problem in (
    ("elasticsearch:8.15.0", "key", "has the mode 0444"),
    ("docker.elastic.co/elasticsearch/elasticsearch:8.15.0", "{source: key, mode: 0400}", "user 1000 cannot read"),
    ("elasticsearch:7.17.9", "{source: key, mode: 0400}", ""),
):
    result = check(image, "ELASTIC_PASSWORD_FILE: /run/secrets/key", f"secrets: [{secret}]", options="--select secret-unreadable-by-user")
    if problem:
        result.says(problem).says('`mode: 0400` and `uid: "1000"`')
    else:
        result.verdict("✓")
