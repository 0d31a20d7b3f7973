"""The text of an earlier commit stays readable if Docker has rewritten it."""
from mocks import Engine, run
from past import new_repository, release

STACK = "services:\n  agent:\n    image: example/agent:1.4\n    %s\n"

for old, shown in [
    ('command: run --name="my app"suffix', "appsuffix"),
    ("labels: {limit: 1e7}", r"1e\+07"),
    ("labels: {largest: 18446744073709551615}", "18446744073709551615"),
]:
    new_repository()
    release(STACK % old)
    Engine().deploy(STACK % old)
    release(STACK % "user: nobody")
    run("diff --live --images=false shop -v").says(shown)
