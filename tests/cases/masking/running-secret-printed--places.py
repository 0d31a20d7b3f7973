"""A variable that only the deploy knows is a secret by its name or by its use. Its running value looks like a word, and is
hidden wherever the service has it. So is the running host name next to it, which no file has."""
from pathlib import Path

from mocks import Engine, commit, expect, put, run

STACK = """
services:
  web:
    image: example/web:1.4
    command: [serve, "${RELAY_TOKEN}", "--peer=${PEER}", "${WORD}"]
    environment: {DB_PASSWORD: "${WORD}"}
    healthcheck: {test: "probe ${PROBE_SECRET} --quick"}
    deploy:
      labels: {hook: "https://${PEER}/in/${HOOK_TOKEN}/v1"}
"""
SECRETS = {"RELAY_TOKEN": "otterlamp", "WORD": "maplecandle", "PROBE_SECRET": "walnutreef", "HOOK_TOKEN": "heronbrook"}
running = STACK.replace("${PEER}", "relay.example.org")
for name, value in SECRETS.items():
    running = running.replace("${" + name + "}", value)
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", STACK)
commit()
Engine().deploy(running)

for edited in (STACK, STACK.replace("[serve,", "[serve, --verbose,").replace("/v1", "/v2").replace("--quick", "--full")):
    put("stack.yml", edited)
    run("diff --live --images=false shop -v -o saved.json").exits(0).says("--peer=").hides("relay.example.org", *SECRETS.values())
    expect(not any(it in Path("saved.json").read_text() for it in SECRETS.values()), "the saved diff has a running secret")
run("diff --live --images=false --format html").hides(*SECRETS.values())
run("diff --live --images=false shop --show-secrets").says("otterlamp")
