"""A config file that an argument or a variable names can open any port, wherever it is mounted. A password cannot."""
from edits import diff_of
from mocks import Run, put, run


def stack(image: str, port: int, *settings: str) -> str:
    lines = "".join(f"    {it}\n" for it in settings)
    return (
        f"services:\n  store:\n    image: {image}\n    secrets: [own]\n{lines}"
        f"  web:\n    image: example/shop:4.2\n    environment: {{STORE_URL: 'tcp://store:{port}'}}\n"
        "secrets: {own: {external: true}}\nvolumes: {data: {}}\n"
    )


def check(image: str, *settings: str) -> Run:
    put("stack.yml", stack(image, 7777, *settings))
    return run("check stack.yml --select image-port-not-exposed")


for arguments in [
    ("redis:7.4", "command: redis-server /run/secrets/own"),
    ("redis:7.4", "command: redis-server /data/own.conf", "volumes: ['data:/data']"),
    ("redis:7.4", "command: redis-server own.conf", "volumes: ['data:/data']"),
    ("mongo:8.0", "command: --config /run/secrets/own"),
    ("mongo:8.0", "command: [--config=/data/db/settings]", "volumes: ['data:/data/db']"),
    ("rabbitmq:4.1", "environment: {RABBITMQ_CONFIG_FILE: /run/secrets/own}"),
    ("rabbitmq:4.1", "environment: {RABBITMQ_CONFIG_FILES: /run/secrets}"),
    ("quay.io/keycloak/keycloak:26.0", "command: --config-file=/run/secrets/own start"),
    ("grafana/grafana:12.1.0", "environment: {GF_PATHS_CONFIG: /run/secrets/own}"),
    ("vaultwarden/server:1.34.1", "environment: {ENV_FILE: /data/settings}", "volumes: ['data:/data']"),
    ("n8nio/n8n:1.100.0", "environment: {N8N_CONFIG_FILES: /run/secrets/own}"),
    ("n8nio/n8n:1.100.0", "environment: {N8N_PORT_FILE: /run/secrets/own}"),
]:
    check(*arguments).verdict("✓")

for arguments in [
    ("redis:7.4",),
    ("redis:7.4", "command: redis-server --dir /data", "volumes: ['data:/data']"),
    ("mongo:8.0", "command: --keyFile /run/secrets/own"),
    ("postgres:17", "environment: {POSTGRES_PASSWORD_FILE: /run/secrets/own}"),
    ("n8nio/n8n:1.100.0", "environment: {N8N_ENCRYPTION_KEY_FILE: /run/secrets/own}"),
]:
    check(*arguments).says("does not listen on port 7777")

configured = stack("redis:7.4", 6379, "command: redis-server /run/secrets/own")
diff_of(configured, "store:6379", "store:6380").says("will restart").lacks("image-port-not-exposed")
