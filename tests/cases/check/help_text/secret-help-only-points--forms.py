"""The help for a password names the secret, its path and the edit. A help that spells out an entrypoint works."""
import subprocess

from edits import web
from mocks import Run, docker_accepts, expect, put, run


def check(image: str, variable: str, *settings: str, options: str = "") -> Run:
    put("stack.yml", web(f"environment: {{{variable}: Vq83kdLm20zPw7hx}}", *settings, image=image))
    return run(f"check stack.yml --select secret-in-environment {options}")


unknown = check("example/shop:4.2", "SMTP_PASSWORD")
unknown.says("create the secret `shop_web_smtp_password`.*read `/run/secrets/shop_web_smtp_password`.*3. remove `SMTP_PASSWORD`")
check("example/shop:4.2", "SMTP_PASSWORD", options="-v").says("or write .*service inspect` will still show")
for registry in ["", "lscr.io/", "ghcr.io/"]:
    check(f"{registry}linuxserver/code-server:4.90.0", "PASSWORD").says("FILE__PASSWORD: /run/secrets/shop_web_password")
check("couchdb:3.4", "COUCHDB_PASSWORD").says("export COUCHDB_PASSWORD=.*exec ENTRYPOINT COMMAND.*docker image inspect")

KEYCLOAK = "quay.io/keycloak/keycloak:26.0"
help_text = check(KEYCLOAK, "KC_DB_PASSWORD", "command: start", options="--format json").findings()[0]["help"]
entrypoint = next(it for it in help_text.split("`") if it.startswith("entrypoint:"))
edited = web(entrypoint, "command: start", "secrets: [shop_web_kc_db_password]", image=KEYCLOAK)
put("stack.yml", edited + "secrets: {shop_web_kc_db_password: {external: true}}\n")
docker_accepts("stack.yml")
run("check stack.yml --select secret-in-environment,secret-in-command,command-in-one-word").verdict("✓")

put("shop_web_kc_db_password", "from-file\n")
put("server", 'echo "$KC_DB_PASSWORD $*"\n')
script = entrypoint.split("'")[1].replace("$$", "$").replace("/run/secrets/", "")
script = script.replace("/opt/keycloak/bin/kc.sh", "sh server")
started = subprocess.run(["sh", "-c", script, "sh", "start"], capture_output=True, text=True, check=True)
expect(started.stdout == "from-file start\n", f"the server gets {started.stdout!r}")

# A second secret must not replace the entrypoint that reads the first.
check(KEYCLOAK, "KEYCLOAK_ADMIN_PASSWORD", entrypoint).says("make the service's `entrypoint` run `export").lacks("ENTRYPOINT COMMAND")
