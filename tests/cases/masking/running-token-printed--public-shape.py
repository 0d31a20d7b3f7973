"""The value of a secret variable is hidden even if it looks like a short number, an option or a host."""
from mocks import Engine, run
from past import new_repository, release

STACK = "services:\n  agent:\n    image: example/agent:1.4\n    %s\n"
ROUTE = 'deploy: {labels: {traefik.enable: "true", traefik.http.routers.a.rule: "Host(`%s.example.org`)"}}'

for old, new, token in [
    ('command: [enroll, "${JOIN_TOKEN}"]', "command: [enroll]", "48213"),
    ('command: [enroll, "${JOIN_TOKEN}"]', 'command: [enroll, --fast, "${INVITE}"]', "--pebble"),
    (ROUTE % "${JOIN_TOKEN}", ROUTE % "${INVITE}", "pebblewarbler"),
]:
    new_repository()
    release(STACK % old)
    Engine().deploy((STACK % old).replace("${JOIN_TOKEN}", token))
    release(STACK % new)
    for form in ("human", "json"):
        run(f"diff --live --images=false shop -v --format {form}").says("agent").hides(token)
