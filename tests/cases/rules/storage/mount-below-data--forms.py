"""A mount inside the data directory counts only if it can hold the data, and one above it if the image has no `VOLUME`."""
from edits import web
from mocks import Run, put, run


def check(image: str, target: str) -> Run:
    put("stack.yml", web(f"volumes: ['data:{target}']", image=image) + "volumes: {data: {}}\n")
    return run("check stack.yml --select data-outside-volume,image-data-path-moved")


check("postgres:18", "/var/lib/postgresql/17/docker").says("is not on a volume")
check("postgres:18", "/var/lib/postgresql/backups").says("is not on a volume")
check("grafana/grafana:12.0.0", "/var/lib/grafana/dashboards").says("is not on a volume")
check("postgres:19beta3", "/var/lib/postgresql/data").says("PostgreSQL 19 will not start").lacks("not on a volume")
check("postgres:18", "/var/lib/postgresql/18/docker").verdict("✓")
check("postgres:18", "/var/lib/postgresql").verdict("✓")
check("grafana/grafana:12.0.0", "/var/lib/grafana/grafana.db").verdict("✓")
for program in ("cassandra", "mariadb", "zookeeper"):
    check(f"bitnamilegacy/{program}:4.1", "/bitnami").verdict("✓")
