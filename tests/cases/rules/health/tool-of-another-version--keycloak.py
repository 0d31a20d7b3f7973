"""The image of Keycloak has `curl` until version 20."""
from edits import web
from mocks import Run, put, run


def check(tag: str, tool: str = "curl") -> Run:
    test = f"healthcheck: {{test: [CMD, {tool}, 'http://localhost:8080/']}}"
    put("stack.yml", web(test, image=f"quay.io/keycloak/keycloak:{tag}"))
    return run("check stack.yml --select healthcheck-tool-missing")


for tag in ["16.1.1", "19.0.3-legacy", "20.0.5"]:
    check(tag).verdict("✓")
for tag in ["21.0.1", "26.0", "latest"]:
    check(tag).says("healthcheck-tool-missing")
check("20.0.5", "wget").says("healthcheck-tool-missing")
