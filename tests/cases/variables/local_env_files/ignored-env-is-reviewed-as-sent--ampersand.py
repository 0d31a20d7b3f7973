"""A URL in the ignored .env has got a second parameter, so a shell drops that assignment. The file gets the finding that a committed
one gets, without its value."""
from pathlib import Path

from mocks import Engine, commit, put, run

STACK = """
services:
  api:
    image: example/app:1.4
    environment:
      SENDER: ${SENDER:-nobody}
      QUEUE_URL: ${QUEUE_URL:-memory://}
"""
put("stack.yml", STACK)
put(".gitignore", ".env\n")
put("deploy.sh", r"""
    #!/bin/bash
    set -a
    source .env
    set +a
    docker stack deploy -c stack.yml shop
""")
Path(".env").write_bytes(b"SENDER=walnut\nQUEUE_URL=amqp://mq.example.org/jobs?heartbeat=30&retry=5\n")
commit()
Engine().deploy(STACK.replace("${SENDER:-nobody}", "walnut").replace("${QUEUE_URL:-memory://}", "amqp://mq.example.org/jobs"))
put("stack.yml", STACK.replace("1.4", "1.5"))
run("check --live --images=false").says("env-line-misread").says("QUEUE_URL").hides("heartbeat", "retry=5")
run("diff --live --images=false shop").verdict("?!✗").says("QUEUE_URL").hides("heartbeat", "retry=5")
