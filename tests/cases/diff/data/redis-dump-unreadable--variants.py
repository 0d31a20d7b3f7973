"""An unreadable dump is an error only if every release of both tags fails, and nothing if the new server finds no dump."""
import shutil

from edits import diff_of
from mocks import Run, put

STACK = """
services:
  queue:
    image: IMAGE
    command: [COMMAND]
    volumes: [data:/data]
    configs: [{source: settings, target: /etc/redis.conf}]
    deploy: {placement: {constraints: [node.hostname == store-1]}}
volumes: {data: {}, other: {}}
configs:
  settings: {file: ./redis.conf}
"""
RULE = "image-major-jump"
put("redis.conf", 'maxmemory 1gb\nsave ""\n')


def change(old: str, new: str, command: str = "--maxmemory, 1gb", *edits: str) -> Run:
    # In one history, a change could be the revert of an earlier one.
    shutil.rmtree(".git", ignore_errors=True)
    return diff_of(STACK.replace("IMAGE", old).replace("COMMAND", command), old, new, *edits)


for old, new in (("redis:7.4", "valkey/valkey:9"), ("redis:8.8", "redis:7"), ("valkey/valkey:9.0", "redis:8")):
    change(old, new).exits(1).says(RULE).says("will not start")
change("redis:7.4", "redis:7.2", "--save, '', --appendonly, 'yes'").exits(1).says(RULE)
change("redis:7-alpine", "valkey/valkey:8-alpine").exits(0).says(RULE).says("might not start")

for old, new in (("redis:7.2", "valkey/valkey:9"), ("redis:7.4.7", "redis:7.4.2"), ("redis:8.8", "redis:8"), ("valkey/valkey:8", "redis:7.2")):
    change(old, new).exits(0).says("queue will restart").lacks(RULE)
for command in ("--save, ''", "sh, -c, 'exec redis-server --save \"\"'", "redis-server, /etc/redis.conf"):
    change("redis:7.4", "redis:7.2", command).exits(0).says("queue will restart").lacks(RULE)
change("redis:7.4", "valkey/valkey:9", "--maxmemory, 1gb", "[data:", "[other:").says("queue").lacks(RULE)

# A config file can have any name, and an argument that is not known can turn persistence off.
for command in ("redis-server, /settings", "redis-server, --include, /settings"):
    shutil.rmtree(".git")
    stack = STACK.replace("IMAGE", "redis:7.4").replace("COMMAND", command).replace("/etc/redis.conf", "/settings")
    diff_of(stack, "redis:7.4", "redis:7.2").exits(0).says("queue will restart").lacks(RULE)
for command in ("redis-server, /run/secrets/settings", "--include, /other", "redis-server, '${ARGS}'", "sh, -c, 'redis-server $$ARGS'"):
    change("redis:7.4", "redis:7.2", command).exits(0).says("might not start")
