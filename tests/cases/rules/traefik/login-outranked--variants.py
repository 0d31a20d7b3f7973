"""A login is outranked only by an open router that takes all of its requests on the same entry point, and serves them."""
from variants import findings_of

STACK = """
services:
  site:
    image: example/site:1.0
    deploy:
      labels:
        traefik.enable: "true"
        traefik.http.routers.site.rule: Host(`shop.example.org`) || Host(`www.shop.example.org`)
        traefik.http.routers.site.entrypoints: web
        traefik.http.services.site.loadbalancer.server.port: "8080"
        traefik.http.routers.admin.rule: Host(`shop.example.org`) && PathPrefix(`/admin`)
        traefik.http.routers.admin.entrypoints: web
        traefik.http.routers.admin.middlewares: staff
        traefik.http.middlewares.staff.forwardauth.address: https://id.example.org/check
        traefik.http.middlewares.secure.redirectscheme.scheme: https
"""


def messages(*replacements: str, label: str = "") -> list[str]:
    stack = STACK + (f"        traefik.http.routers.{label}\n" if label else "")
    return [it["message"] for it in findings_of("traefik-router-conflict", stack, *replacements)]


assert messages() == ["Traefik gives all requests of the router `admin` to `site`, which has no login"]
assert messages("middlewares: staff", "middlewares: authelia@file")
assert "IP address filter" in messages("forwardauth.address: https://id.example.org/check", "ipallowlist.sourcerange: 10.0.0.0/8")[0]
ONE_HOST = (" || Host(`www.shop.example.org`)", "")
assert messages(*ONE_HOST, label='site.priority: "100"')

assert not messages(*ONE_HOST)
assert not messages(label='admin.priority: "100"')
assert not messages("site.entrypoints: web", "site.entrypoints: internal")
assert not messages(label="site.middlewares: secure")
assert not messages(label="site.middlewares: staff")
assert not messages(label='admin.tls: "true"')
assert not messages(" || Host(`www.shop.example.org`)", " && PathPrefix(`/admin/status`)"), "a narrower open route is intended"
assert not messages("&& PathPrefix(`/admin`)", "&& Path(`/a`)", "admin.middlewares: staff", "admin.middlewares: secure")
for unread in ("chain@file", "members@swarm"):
    assert not messages(label=f"site.middlewares: {unread}"), unread
assert messages("secure.redirectscheme.scheme: https", 'small.compress: "true"', label="site.middlewares: small")
for unread in ("author-headers@file", "no-whitelist@file"):
    assert not messages("middlewares: staff", f"middlewares: {unread}"), unread
