"""A variable's directory needs a mount that the image's own `VOLUME` does not hide."""
from edits import web
from mocks import put, run

for image, variable, target, is_lost in (
    ("grafana/grafana:11.4.0", "GF_PATHS_DATA=/srv/grafana", "/var/lib/grafana", True),
    ("grafana/grafana:11.4.0", "GF_PATHS_DATA=/srv/grafana", "/srv", False),
    ("postgres:17.2", "PGDATA=/var/lib/postgresql/data/main", "/var/lib/postgresql", True),
    ("postgres:17.2", "PGDATA=/var/lib/postgresql/main", "/var/lib/postgresql", False),
):
    put("stack.yml", web(f"environment: [{variable}]", f'volumes: ["data:{target}"]', image=image) + "volumes: {data: {}}\n")
    result = run("check stack.yml --format json")
    rules = {it["rule"] for it in result.findings("warning")}
    result.expect(("data-outside-volume" in rules) == is_lost, f"is wrong about {variable} with {target}")
