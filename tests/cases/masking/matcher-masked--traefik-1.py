"""The name of a matcher is public, also in a rule of Traefik 1."""
from mocks import Engine, run
from past import new_repository, release

STACK = "services:\n  web:\n    image: example/web:1.4\n"

new_repository()
release(STACK)
Engine().deploy(STACK + "    deploy: {labels: ['traefik.frontend.rule=Host:shop.example.org']}\n")
run("diff --live --images=false shop").says("Host:shop.example.org")
