"""A repository whose deploy script loads an env file that Git ignores."""

from mocks import put
from past import new_repository

SITE = """services:
  site:
    image: example/site:%s
    deploy:
      labels:
        traefik.enable: "true"
        traefik.http.routers.site.rule: Host(`%s`)
        traefik.http.services.site.loadbalancer.server.port: "8080"
"""
LIVE = "diff --live --images=false shop"


def with_ignored_env(values: str) -> None:
    """Enters a new repository without commits, whose `.env` has these lines."""
    new_repository()
    put("deploy.sh", "set -a\n. ./.env\nset +a\ndocker stack deploy -c stack.yml shop\n")
    put(".gitignore", ".env\n")
    put(".env", values)
