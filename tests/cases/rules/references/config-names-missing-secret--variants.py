"""A literal path under /run/secrets in the settings of one service must exist. Comments, scripts and patterns need not."""
from mocks import put
from variants import findings_of

STACK = """
services:
  alerts:
    image: example/alerts:2.1
    configs: [{source: settings, target: /etc/alerts.yml}]
    secrets: [mail]
configs:
  settings: {name: settings-1, file: ./alerts.yml}
secrets:
  mail: {external: true}
"""
MISSING = "password_file: /run/secrets/smtp\n"


def is_reported(settings: str, *replacements: str) -> bool:
    put("alerts.yml", settings)
    found = findings_of("secret-file-path-mismatch", STACK, *replacements)
    assert all(it["severity"] == "warning" and not it.get("fix") for it in found), found
    return bool(found)


for text in (MISSING, 'key: "file:///run/secrets/smtp"', "key = $__file{/run/secrets/smtp}", "/* a */\nkey /run/secrets/smtp; # b"):
    assert is_reported(text), text
assert is_reported(MISSING, "configs: [{source: settings, target: /etc/alerts.yml}]", "volumes: [./alerts.yml:/etc/alerts.yml]")

for text in (
    "password_file: /run/secrets/mail",
    f"# {MISSING}",
    f"port: 25  # or {MISSING}",
    f"<!--\n{MISSING}-->",
    f"#!/bin/sh\n{MISSING}",
    "token: /var/run/secrets/kubernetes.io/serviceaccount/token",
    "key: /run/secrets/smtp_${STAGE}",
    "key: ${KEY_FILE:-/run/secrets/smtp}",
    "include: /run/secrets/*.conf",
    "include_if_exists = /run/secrets/smtp",
    "!include_try /run/secrets/smtp",
    "import: optional:file:/run/secrets/smtp",
):
    assert not is_reported(text), text
assert not is_reported(MISSING, "secrets: [mail]", "secrets: [{source: mail, target: smtp}]")
assert not is_reported(MISSING, "\nconfigs:", "\n  other:\n    image: example/alerts:2.1\n    configs: [settings]\nconfigs:")
assert not is_reported(MISSING, "secrets: [mail]", "secrets: [{source: mail, target: /var/run/secrets/smtp}]")
assert is_reported("!include /run/secrets/smtp")
assert not is_reported("! old: /run/secrets/smtp", "/etc/alerts.yml", "/etc/alerts.properties")

put("Dockerfile", "FROM alpine:3.22\nCOPY smtp.txt /run/secrets/smtp\n")
assert not is_reported(MISSING, "    secrets: [mail]", "    build: .")
put("Dockerfile", "FROM alpine:3.22\nCOPY . /app\n")
assert is_reported(MISSING, "    secrets: [mail]", "    build: .")
