"""A switch is shown in a list of variables, an option, a label and an env file, and also against a swarm."""
from mocks import Engine, commit, put, run

STACK = """
services:
  api:
    image: example/api:1.4
    command: [serve, --csrf-token=@]
    environment: [SIGN_JWT=@, VERIFY_PASSWORD=@, "ROTATE_SECRET=${ROTATE_SECRET}"]
    labels: {org.example.api-key: "@"}
"""
put("deploy.sh", "set -a\n. ./shop.env\nset +a\ndocker stack deploy -c stack.yml shop\n")
for value in ("true", "false"):
    put("shop.env", f"ROTATE_SECRET={value}\n")
    put("stack.yml", STACK.replace("@", value))
    commit()
Engine().deploy(STACK.replace("@", "true").replace("${ROTATE_SECRET}", "true"))

for command in ("diff HEAD~1", "diff --live --images=false shop"):
    report = run(command).exits(0).lacks(r"\*\*\*")
    for name in ("csrf-token", "SIGN_JWT", "VERIFY_PASSWORD", "ROTATE_SECRET", "api-key"):
        report.says(f"{name}=true.{{1,30}}false")
