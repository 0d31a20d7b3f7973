"""An unknown option is no error if the tag can mean a later release, unless it is one slip away from a known one."""
import json

from mocks import put, run

STACK = """
services:
  proxy:
    image: traefik:TAG
    command: [--providers.swarm.exposedByDefault=false, "--entrypoints.web.address=:80", "OPTION"]
    volumes: [/var/run/docker.sock:/var/run/docker.sock]
    deploy: {placement: {constraints: [node.role == manager]}}
  web:
    image: example/web:1.4
    deploy:
      labels:
        - traefik.enable=true
        - traefik.http.services.web.loadbalancer.server.port=80
        - traefik.http.routers.web.rule=Host(`shop.example.org`)
        - traefik.http.LABEL
"""


def severities(tag: str, option: str = "--log.level=INFO", label: str = "routers.web.priority=1") -> list[str]:
    put("stack.yml", STACK.replace("TAG", tag).replace("OPTION", option).replace("LABEL", label))
    report = json.loads(run("check stack.yml --format json").stdout)
    assert report["summary"]["stacks"] == 1, report
    found = [it for it in report["findings"] if it["rule"] in ("traefik-provider-mismatch", "traefik-label-unknown")]
    return [it["severity"] for it in found if it["severity"] in ("error", "warning")]


# Each option, with tags that have it, and the last release that lacks it.
for option, tags, before in (
    ("--entrypoints.web.http.maxHeaderValueCount=1000", ("v3.7", "v3.7.17", "v3", "latest"), "v3.7.16"),
    ("--core.strictTLSOptions=true", ("v3.7", "v3.7.11", "v3.8.0"), "v3.7.10"),
    ("--core.strictHTTPServersTransport=true", ("v3.7.22", "v3.8.2"), "v3.8.1"),
    ("--global.aliasHeadersStrategy=delete", ("v3.7.17", "v3.8"), "v3.6"),
    ("--serversTransport.forwardingTimeouts.readTimeout=5s", ("v3.8.0",), "v3.7"),
):
    for tag in tags:
        assert severities(tag, option) == [], (tag, option)
    assert severities(before, option) == ["error"], (before, option)
for label in ("routers.web.respondingTimeouts.readTimeout=5s", "middlewares.big.buffering.disableRequestBuffer=true"):
    assert severities("v3.8", label=label) == [], label
    assert severities("v3.7", label=label) == ["error"], label

# The first starts like a known option, the second is two letters away from one, and the third is a key of routes.
for option in ("--entrypoints.web.http.maxHeaderLines=9", "--log.minAge=3", "--serversTransport.sniStrict=true"):
    for tag in ("v3.7", "v3.8", "v3.8.99", "v3", "latest", "v3.99"):
        assert "error" not in severities(tag, option), (tag, option)
    for tag in ("v3.8.3", "v3.5"):
        assert severities(tag, option) == ["error"], (tag, option)

for tag in ("v3.8.3", "v3.8", "v3.8.99", "latest", "v3.99"):
    assert severities(tag, "--entrypoints.admin.adress=:8081") == ["error"], tag
    assert severities(tag, label="routers.web.entrypoint=web") == ["error"], tag
    assert severities(tag, label="services.web.loadbalancer.scheme=http") == ["error"], tag
