"""The deploy script unpacks an env file, loads it, and deletes it. The file is missing and LEVEL has no value, but the shell
has the other variables, so this run is the deploy. The steps send them, and the default of LEVEL."""
from pathlib import Path

from mocks import commit, expect, put
from release_script import running, shell

STACK = """
services:
  api:
    image: example/api:1.4
    environment: {MAIL_PASSWORD: "${MAIL_PASSWORD}", SENDER: "${SENDER:-nobody}", LEVEL: "${LEVEL:-notice}"}
"""
PASSWORD = "Xq7Lm2Vw9RtKp4Zc"
put("deploy.sh", """
    #!/bin/sh
    printenv SETTINGS > live.env
    set -a
    . ./live.env
    set +a
    rm live.env
    swarm-plan diff --live --images=false --script release.sh -c stack.yml shop && sh release.sh
""")
put(".gitignore", "live.env\nrelease.sh\n")
put("stack.yml", STACK.replace("1.4", "1.5"))
commit()
running(STACK.replace("${MAIL_PASSWORD}", PASSWORD).replace("${SENDER:-nobody}", "shop"))
done = shell("sh deploy.sh", SETTINGS=f"MAIL_PASSWORD={PASSWORD}\nSENDER=shop")
done.sends(MAIL_PASSWORD=PASSWORD, SENDER="shop", LEVEL="notice").exits(0).hides(PASSWORD)
expect(PASSWORD not in Path("release.sh").read_text(), "the script has the password")
