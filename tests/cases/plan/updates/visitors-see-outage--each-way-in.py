"""The same update costs other requests on each way to the service, and the advised edit ends the outage."""
import json

from mocks import Json, Run, inventory, put, run

inventory(alder="amd64", birch="amd64")
FIRST = {"order": "start-first"}


def web(name: str, *labels: str, **deploy: object) -> Json:
    route = [f"traefik.http.routers.{name}.rule=Host(`{name}.example.org`)", "traefik.enable=true",
             f"traefik.http.services.{name}.loadbalancer.server.port=8000"]
    return {"image": "example/web:1.0", "healthcheck": {"test": ["CMD", "/probe"], "interval": "5s"},
            "deploy": {"labels": [*route, *labels], **deploy}}


def seconds(millis: int | None) -> int | None:
    return None if millis is None else round(millis / 1000)


def plan(expected: dict[str, tuple[int | None, int | None]]) -> Run:
    result = run("plan --format json -n nodes.yml -c stack.yml shop")
    found = {it["service"][5:]: (seconds(it["requests"]["all_fail_ms"]), seconds(it["requests"]["some_fail_ms"]))
             for it in result.report["update"] if it["service"][5:] in expected}
    result.expect(found == expected, f"has the outages {found}")
    return run("plan -v -n nodes.yml -c stack.yml shop")


STACK = json.dumps({"services": {
    "proxy": {"image": "traefik:v3.7", "deploy": {"placement": {"constraints": ["node.role == manager"]}},
              "volumes": ["/var/run/docker.sock:/var/run/docker.sock:ro", "./traefik.yml:/traefik.yml:ro"]},
    "one": web("one", update_config=FIRST),
    "two": web("two", replicas=2),
    "virtual": web("virtual", "traefik.swarm.lbswarm=true", update_config=FIRST),
    "mesh": {"image": "example/mesh:1", "ports": ["81:80"]},
    "unknown": {"image": "example/mesh:1", "ports": ["82:80"], "deploy": {"update_config": FIRST}},
    "host": {"image": "example/gate:1", "ports": [{"target": 80, "published": 83, "mode": "host"}], "deploy": {"mode": "global"}},
    "front": {"image": "nginx:1.28", "configs": [{"source": "site", "target": "/etc/nginx/conf.d/site.conf"}]},
    "api": {"image": "example/api:1"},
}, "configs": {"site": {"file": "./site.conf"}}})
put("stack.yml", STACK)
put("new.yml", STACK.replace("web:1.0", "web:1.1"))
put("site.conf", "server { location / { proxy_pass http://tasks.api; } }\n")
put("traefik.yml", "providers: {swarm: {exposedByDefault: false}}\n")
slow = plan({"one": (13, 13), "two": (13, 26), "virtual": (0, 0), "mesh": (15, 15),
             "host": (15, 30), "api": (None, None)})
slow.says("no downtime if health-checked").says("down for 15s on each node").says("down until shop_front restarts")
DIFF = "diff -n nodes.yml -s shop stack.yml new.yml"
for report in (slow, run(DIFF + " --show all")):
    report.says("down for up to 13s.* while Traefik switches tasks")
    report.expect(report.stdout.count("refreshSeconds: 1") == 1, "does not give the remedy once")
for report in (run(DIFF), run(DIFF + " --format markdown")):
    report.says("down for up to 13s while Traefik switches tasks").lacks("refreshSeconds")

put("traefik.yml", "providers: {swarm: {exposedByDefault: false, refreshSeconds: 1}}\n")
for report in (plan({"one": (0, 0), "two": (0, 0)}), run(DIFF + " --show all"), run(DIFF + " --format html")):
    report.lacks("while Traefik switches tasks|refreshSeconds")
