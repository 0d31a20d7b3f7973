"""A change is an error if all releases of its tags fail on the data, and a warning if some do. Pinning the newest series passes."""
import shutil

from edits import diff_of
from mocks import Run

STACK = """
services:
  db:
    image: IMAGE
    volumes: [data:TARGET]
    deploy: {placement: {constraints: [node.hostname == store-1]}}
volumes: {data: {}}
"""
TARGETS = {
    "postgres": "/var/lib/postgresql",
    "bitnami/postgresql": "/bitnami/postgresql",
    "mysql": "/var/lib/mysql",
    "mongo": "/data/db",
    "nextcloud": "/var/www/html",
}
RULE = "image-major-jump"
DIGEST = "@sha256:" + "1" * 64


def change(name: str, old: str, new: str) -> Run:
    # In one history, a change could be the revert of an earlier one.
    shutil.rmtree(".git", ignore_errors=True)
    stack = STACK.replace("IMAGE", f"{name}:{old}").replace("TARGET", TARGETS.get(name, "/data"))
    return diff_of(stack, f"{name}:{old}", f"{name}:{new}")


for name, old, new in (
    ("postgres", "18", "latest"), ("postgres", "31", "30"), ("mongo", "7", "latest"), ("nextcloud", "33-fpm", "fpm"),
    ("redis", "8.12", "8.10"), ("redis", "8.10", "8.8"), ("redis", "8.90", "8.10"), ("valkey/valkey", "9.2", "9.1"),
):
    change(name, old, new).exits(1).says(RULE).says("will not start")

for name, old, new in (
    ("postgres", "19-alpine", "alpine"), ("postgres", "30", "latest"), ("postgres", "19", "latest" + DIGEST),
    ("postgres", "alpine", "18-alpine"), ("postgres", "latest", "30"), ("bitnami/postgresql", "17", "latest"),
    ("mysql", "8", "8.0"), ("mysql", "latest", "8.4"), ("mysql", "40.7", "40.4"), ("mongo", "9", "latest"),
    ("redis", "alpine", "8.8-alpine"), ("redis", "8.92", "8.90"), ("redis", "8.90", "8.12"), ("redis", "30", "8"),
    ("valkey/valkey", "9.90", "9.2"), ("valkey/valkey", "latest", "9.1"),
):
    change(name, old, new).exits(0).verdict("!").says(RULE).says("might not start")

for name, old, new in (
    ("postgres", "alpine", "19-alpine"), ("postgres", "latest" + DIGEST, "19.0"), ("postgres", "latest", "trixie"),
    ("postgres", "alpine" + DIGEST, "alpine" + DIGEST.replace("1", "2")), ("postgres", "30.2", "30.1"), ("postgres", "19", "${TAG}"),
    ("mysql", "8", "8.4"), ("mysql", "9.7", "latest"), ("mongo", "latest", "9.0"),
    ("redis", "alpine", "8.12-alpine"), ("redis", "8", "8.12"), ("redis", "8.12", "alpine"), ("redis", "8.90", "latest"),
    ("redis", "8.90", "8.92"), ("redis", "8.90.2", "8.90.1"), ("redis", "8.12.2", "8.12.1"), ("valkey/valkey", "latest", "9.2"),
):
    change(name, old, new).says("db (will|might) restart").lacks(RULE)

shutil.rmtree(".git")
moving = STACK.replace("IMAGE", "postgres:alpine").replace("TARGET", TARGETS["postgres"])
diff_of(moving, "    volumes: [", "    environment: {TZ: UTC}\n    volumes: [").says("db will restart").lacks(RULE)
