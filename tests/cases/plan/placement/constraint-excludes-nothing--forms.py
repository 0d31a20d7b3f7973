"""With `!=`, a value that no node has excludes no node. The service runs, so that is no error."""
from edits import web
from mocks import Run, put, run


def check(constraint: str) -> Run:
    put("stack.yml", web(f"deploy: {{placement: {{constraints: ['{constraint}']}}}}"))
    return run("check stack.yml")


check("node.role != leader").exits(0).says("excludes no node").lacks("use `manager`")
for constraint in ("node.role != master", "node.hostname != db*", "node.platform.arch != arm64"):
    check(constraint).exits(0).says("excludes no node")
    check(constraint.replace("!=", "==")).exits(1).lacks("excludes no node")
check("node.ip != 10.0.*").exits(1).says("wildcard")
