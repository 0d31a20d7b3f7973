"""A shell cannot run options alone, so the help puts the entrypoint before them. It repeats each default in full."""
from edits import web
from mocks import Run, put, run

OPTIONS = "command: --name=$$(cat /run/secrets/name)"


def check(image: str, setting: str = OPTIONS) -> Run:
    put("stack.yml", web(setting, image=image))
    return run("check stack.yml --show info --select command-in-one-word,insecure-admin-interface")


check("traefik:v3.6").says("exec /entrypoint.sh COMMAND")
check("nats:2.11").says("has no shell").lacks("sh, -c")
check("nats:2.11-alpine").says("exec docker-entrypoint.sh COMMAND")
check("valkey/valkey:9.2").says("exec tini -- docker-entrypoint.sh COMMAND")
check("valkey/valkey:8.0.2").says("exec docker-entrypoint.sh COMMAND")
for image in ["memcached:1.6", "traefik:v1.7", "example/shop:4.2"]:
    check(image).says("exec ENTRYPOINT COMMAND").lacks('"COMMAND"')
check("consul:1.15", "command: agent -node=$$(hostname)").says("exec ENTRYPOINT COMMAND")
check("python:3.13", "command: python prepare.py && python serve.py").says('sh, -c, "COMMAND"')

check("prom/prometheus:v2.53.0", "ports: ['9090:9090']").says("/usr/share/prometheus/console_libraries`")
