"""The loop only prints the names in .env, and exports nothing. So Docker gets the defaults, and the review gives no ✓."""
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
    while IFS='=' read -r key value; do
      echo "found $key"
    done < .env
    docker stack deploy -c stack.yml shop
""")
Path(".env").write_bytes(b"SENDER=walnut\nQUEUE_URL=amqp://mq.example.org/jobs\n")
commit()
Engine().deploy(STACK.replace("${SENDER:-nobody}", "walnut").replace("${QUEUE_URL:-memory://}", "amqp://mq.example.org/jobs"))
put("stack.yml", STACK.replace("1.4", "1.5"))
run("diff --live --images=false shop").says("nobody").verdict("?!✗")
