"""A removed route has a private path. No comment is offered for it, but one with the real path still accepts the change."""
from mocks import Engine, run
from past import new_repository, release

PLAIN = "services:\n  bot:\n    image: example/bot:1.4\n"
STACK = PLAIN + """\
    deploy:
      labels:
        traefik.enable: "true"
        traefik.http.routers.bot.rule: Host(`bot.example.org`) && PathPrefix(`/in/%s`)
        traefik.http.services.bot.loadbalancer.server.port: "80"
"""
DIFF = "diff --live --images=false --fail-on warning shop"

new_repository()
release(STACK % "${PLACE}")
Engine().deploy(STACK % "southwest")
release(STACK % "orders")
for form in ("human", "json", "markdown"):
    run(f"{DIFF} --format {form}").exits(1).says("route-removed").lacks(r"ignore\[").hides("southwest")

release("# swarm-plan: ignore-file[route-removed: bot.example.org/in/southwest] moved\n" + STACK % "orders")
run(DIFF).exits(0).says("bot")

# A committed path gets its comment.
Engine().deploy(STACK % "orders")
release(STACK % "invoices")
run(DIFF).exits(1).says(r"ignore\[route-removed: bot.example.org/in/orders\]")
