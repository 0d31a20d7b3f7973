"""A help spells out a new command only for an image whose entrypoint, default arguments and shell are known."""
from edits import web
from mocks import Run, put, run

TUNNEL = "cloudflare/cloudflared:2025.8.0"
PROMETHEUS = "prom/prometheus:v3.5.0"


def check(image: str, setting: str) -> Run:
    put("stack.yml", web(setting, image=image))
    return run("check stack.yml --show info --select command-in-one-word,secret-in-command,insecure-admin-interface")


check(TUNNEL, "command: tunnel run --token $$(cat /run/secrets/token)").says("has no shell").lacks("sh, -c")
check(TUNNEL, "command: tunnel run --token Zr2LwX5nVb7TkP0sHd3YfG6jMc9AeU1o").says("TUNNEL_TOKEN_FILE").lacks("sh, -c")
check(PROMETHEUS, "command: --web.external-url=$$(cat /url)").says('entrypoint: .sh, -c, "exec /bin/prometheus COMMAND"')
check("node:22", "command: npm run migrate && npm start").says('sh, -c, "COMMAND"').lacks("entrypoint")
check("example/shop:4.2", "command: migrate && serve").says("if the image has no entrypoint")

check(PROMETHEUS, "ports: ['9090:9090']").says("--config.file=/etc/prometheus/prometheus.yml")
check("prom/pushgateway:v1.11.0", "ports: ['9091:9091']").says("--web.config.file").lacks("default arguments")
check("registry.example.org/prom/prometheus:v3.5.0", "ports: ['9090:9090']").says("default arguments.*docker image inspect")
