"""If the place of an emptied secret is certain, the job stops even in a shallow clone, and after scaling by hand."""

from mocks import Engine, run
from past import JOB, enter_shallow_clone, new_repository, release

STACK = """
services:
  web:
    image: example/web:1.4
    command: [serve, --token, "${METRICS_TOKEN}"]
    environment: {QUEUE: "redis://:${QUEUE_PASSWORD}@queue.example.org/0"}
    labels: {hook: "${HOOK_SECRET}"}
    deploy: {replicas: 2}
"""
NAMES = ("METRICS_TOKEN", "QUEUE_PASSWORD", "HOOK_SECRET")


def run_with(value: str) -> None:
    running = STACK.replace("replicas: 2", "replicas: 3")
    for name in NAMES:
        running = running.replace("${" + name + "}", value)
    Engine().deploy(running)


new_repository()
release(STACK)
release(STACK.replace("1.4", "1.5").replace("org/0", "org/1"))
for enter in (lambda: None, enter_shallow_clone):
    enter()
    run_with("pebblewarbler")
    report = run(JOB, **dict.fromkeys(NAMES, "")).exits(1).hides("pebblewarbler")
    for name in NAMES:
        report.says(f"{name}.{{0,200}}empty|empty.{{0,200}}{name}")
    run_with("")
    run(JOB, **dict.fromkeys(NAMES, "")).says("web").lacks("deploy-input-missing")
