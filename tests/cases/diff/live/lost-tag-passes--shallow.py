"""A shallow clone cannot tell whether a commit gave the running tag, so a default that replaces it gets no tick."""
from mocks import Engine, run
from past import JOB, enter_shallow_clone, new_repository, release

STACK = "services:\n  site:\n    image: example/site:${TAG:-%s}\n"

for default, running, is_doubtful in [("latest", "1a2b3c4", True), ("2.4", "2.9", True), ("2.5", "2.4", False)]:
    new_repository()
    release(STACK % running)
    release(STACK % default)
    Engine().deploy(f"services:\n  site:\n    image: example/site:{running}\n")
    run(JOB).exits(0).verdict("✓")
    enter_shallow_clone()
    if is_doubtful:
        run(JOB).says("`TAG` is not set").verdict("?")
    else:
        run(JOB).exits(0).verdict("✓")
