"""Nothing sets TAG, so a deploy from this shell sends an image without a tag, which Docker rejects. Another edit to the
same service must not turn the report into a tick: it says that TAG has no value."""
from mocks import Engine, commit, put, run

STACK = """
services:
  web:
    image: example/web:%s
    environment: {LOG_LEVEL: %s}
    healthcheck: {test: [CMD, /bin/ready], interval: 3s}
    deploy: {replicas: 3}
"""
put("stack.yml", STACK % ("${TAG}", "info"))
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
commit()
Engine().deploy(STACK % ("1.4", "info"))
put("stack.yml", STACK % ("${TAG}", "debug"))
result = run("diff --live --images=false shop")
result.verdict("?")
result.says(r"(not set|unset|no value|not checked|unknown|needs?)[^.]{0,80}\bTAG\b|\bTAG\b[^.]{0,40}(not set|unset|no value|not checked|unknown)")
