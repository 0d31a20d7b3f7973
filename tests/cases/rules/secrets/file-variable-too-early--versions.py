"""A help names a `_FILE` variable, and the fix writes it, only for the versions that read it."""
from pathlib import Path

from edits import web
from mocks import Run, expect, put, run


def check(image: str, variable: str, options: str = "") -> Run:
    put("stack.yml", web("environment:", f"  {variable}: Vq83kdLm20zPw7hx", image=image))
    return run(f"check stack.yml --select secret-in-environment {options}")


for variable, old_images, new_images in [
    ("NEO4J_AUTH", ["neo4j:4.4.37", "neo4j:5.20"], ["neo4j:4.4.38", "neo4j:4.4", "neo4j:5", "neo4j:2025.04"]),
    ("NEO4J_dbms_secret", ["neo4j:5.23.0"], ["neo4j:5.24.0"]),
    ("GITEA__database__PASSWD", ["gitea/gitea:1.19.4"], ["gitea/gitea:1.20", "gitea/gitea:1"]),
    ("ELASTIC_PASSWORD", ["elasticsearch:7.5.2"], ["elasticsearch:7.6.0"]),
    ("KEYSTORE_PASSWORD", ["elasticsearch:7.6.2"], ["elasticsearch:7.7.0"]),
    ("CLICKHOUSE_PASSWORD", ["yandex/clickhouse-server"], ["clickhouse/clickhouse-server"]),
    ("CLICKHOUSE_PASSWORD", ["clickhouse/clickhouse-server:23.12"], ["clickhouse/clickhouse-server:24.1"]),
    ("OAUTH2_PROXY_COOKIE_SECRET", ["quay.io/oauth2-proxy/oauth2-proxy:v7.6.0"], ["quay.io/oauth2-proxy/oauth2-proxy"]),
]:
    for image in old_images:
        check(image, variable, "-v").says("upgrade to version").lacks(f"{variable}_+FILE")
        check(image, variable, "--fix --unsafe-fixes")
        expect("_FILE" not in Path("stack.yml").read_text(), f"the fix gives {image} a variable that it ignores")
    for image in new_images:
        check(image, variable).says(f"{variable}_+FILE")

check("neo4j:5.20", "NEO4J_AUTH", "-v").says(r"version 5\.24")
check("quay.io/oauth2-proxy/oauth2-proxy:v7.13.0", "OAUTH2_PROXY_COOKIE_SECRET").says("raw bytes")


def with_file(image: str, variable: str) -> Run:
    service = web(f"environment: {{{variable}: /run/secrets/own}}", "secrets: [own]", image=image)
    put("stack.yml", service + "secrets: {own: {external: true}}\n")
    return run("check stack.yml --select file-variable-unsupported,secret-unreadable-by-user")


with_file("neo4j:5.20", "NEO4J_AUTH_FILE").says("ignores `NEO4J_AUTH_FILE`")
with_file("neo4j:4.4.38", "NEO4J_AUTH_FILE").verdict("✓")
with_file("elasticsearch:7.5.2", "ELASTIC_PASSWORD_FILE").says("ignores `ELASTIC_PASSWORD_FILE`").lacks("mode 0444")
with_file("elasticsearch:7.6.0", "ELASTIC_PASSWORD_FILE").says("mode 0444")
