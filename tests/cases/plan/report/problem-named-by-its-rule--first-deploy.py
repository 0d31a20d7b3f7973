"""However much else there is to say, the verdict keeps the error that fails the deploy."""
from mocks import Engine, put, run

Engine()
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")


def verdict(stack: str) -> str:
    put("stack.yml", stack)
    lines = run("plan --live --images=false", COLUMNS="80").exits(1).stdout.splitlines()
    start = max(index for index, line in enumerate(lines) if line.startswith("✗"))
    return " ".join(" ".join(lines[start:]).split())


with_risk = verdict("""
services:
  web: {image: "example/web:1", secrets: [api_key]}
  minio: {image: "minio/minio:latest", command: server /data}
secrets: {api_key: {external: true}}
""")
assert "the deploy will fail at web: secret `api_key` does not exist" in with_risk, with_risk
assert "more problem" in with_risk or "minio" in with_risk, with_risk

several = verdict("""
services:
  web: {image: "example/web:1", secrets: [web_key], networks: [front]}
  api: {image: "example/api:1", secrets: [api_key], networks: [back]}
secrets: {web_key: {external: true}, api_key: {external: true}}
networks: {front: {external: true}, back: {external: true}}
""")
assert "the deploy will fail at" in several and "does not exist" in several, several
