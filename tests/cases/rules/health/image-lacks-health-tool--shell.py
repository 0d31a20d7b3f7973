"""A check in the form of a string needs a shell, which the images of Loki 3.6 and the OpenTelemetry Collector lack."""
from edits import web
from mocks import Run, put, run


def check(image: str, test: str) -> Run:
    put("stack.yml", web(f"healthcheck: {{test: {test}}}", image=image))
    return run("check stack.yml --select healthcheck-tool-missing")


check("grafana/loki:3.6.7", "/usr/bin/loki -health").says("needs a shell")
check("grafana/loki:3.6.7", "[CMD, /usr/bin/loki, -health]").verdict("✓")
check("grafana/loki:3.5.1", "wget -q http://127.0.0.1:3100/ready").verdict("✓")
check("otel/opentelemetry-collector-contrib:0.120.0", "[CMD, wget, 'http://127.0.0.1:13133']").says("runs `wget`")
