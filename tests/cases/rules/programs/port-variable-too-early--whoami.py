"""`WHOAMI_PORT_NUMBER` came in 1.7.1, and the name `containous/whoami` ended with 1.5."""
from edits import web
from mocks import Run, put, run


def check(image: str, variable: str) -> Run:
    put("stack.yml", web(f"environment: {{{variable}: '8081'}}", "ports: ['8000:8081']", image=image))
    return run("check stack.yml --select image-port-not-exposed")


for old in ["containous/whoami", "containous/whoami:latest", "traefik/whoami:v1.6.1"]:
    check(old, "PORT").says("ignores `PORT`").lacks("WHOAMI_PORT")
    check(old, "WHOAMI_PORT_NUMBER").says("does not listen")

for new in ["traefik/whoami", "traefik/whoami:v1.7.1"]:
    check(new, "PORT").says("takes its port from `WHOAMI_PORT_NUMBER`")
    check(new, "WHOAMI_PORT_NUMBER").verdict("✓")
