"""The running Traefik has its interval in a variable or a config. Without any, the report says that 15s is the default."""

from pathlib import Path

from mocks import Engine, put, run
from past import new_repository, release

STACK = """
services:
  web:
    image: example/web:1.4
    networks: [public]
    healthcheck: {test: [CMD, /app/health], interval: 5s}
    deploy:
      replicas: 4
      update_config: {delay: 10s, order: start-first}
      labels:
        traefik.enable: "true"
        traefik.http.routers.web.rule: Host(`web.example.org`)
        traefik.http.services.web.loadbalancer.server.port: "8080"
networks: {public: {external: true}}
"""
OPTIONS = Path.home() / "traefik.yml"
put(str(OPTIONS), "providers: {swarm: {refreshSeconds: 9}}\n")


def says_with_proxy(keys: str, expected: str, rest: str = "") -> None:
    engine = Engine()
    if keys:
        engine.deploy(f"services:\n  proxy: {{networks: [public], {keys}}}\nnetworks: {{public: {{external: true}}}}\n{rest}", "edge")
    engine.deploy(STACK)
    run("diff --live --images=false shop").says(f"refreshes only every {expected}")


new_repository()
release(STACK.replace(":1.4", ":1.5"))
says_with_proxy("", "15s by default")
says_with_proxy("image: 'traefik:v3.6.2', command: [--providers.swarm]", "15s(?! by default)")
says_with_proxy("image: 'traefik:v3.6.2', environment: {TRAEFIK_PROVIDERS_SWARM_REFRESHSECONDS: '7'}", "7s")
says_with_proxy("image: 'traefik:v2.11', command: [--providers.docker.swarmMode, --providers.docker.swarmModeRefreshSeconds=8]", "8s")
says_with_proxy(
    "image: 'traefik:v3.6.2', configs: [{source: options, target: /etc/traefik/traefik.yml}]",
    "9s",
    f"configs: {{options: {{file: {OPTIONS}}}}}\n",
)
