"""Someone has saved the ignored .env on Windows, and a shell keeps the CR in each value. The file gets the finding that a committed
one gets, without its values."""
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
Path(".env").write_bytes(b"SENDER=walnut\r\nQUEUE_URL=amqp://mq.example.org/jobs\r\n")
commit()
Engine().deploy(STACK.replace("${SENDER:-nobody}", "walnut").replace("${QUEUE_URL:-memory://}", "amqp://mq.example.org/jobs"))
put("stack.yml", STACK.replace("1.4", "1.5"))
for command in ("check --live --images=false", "diff --live --images=false shop"):
    run(command).says("env-file-literal").says("SENDER|QUEUE_URL").verdict("?!✗").hides("walnut")
