"""The deploy script loads `.env.$STAGE`, and Git has only `.env.example`. The steps send the values of the real, ignored
file."""
from mocks import Engine, commit, put
from release_script import shell

put("stack.yml", """
    services:
      api:
        image: example/api:1.4
        environment: {SESSION_KEY: "${SESSION_KEY}", LEVEL: "${LEVEL}"}
""")
put(".env.example", "SESSION_KEY=change-me\nLEVEL=debug\n")
put(".gitignore", ".env.production\nrelease.sh\n")
put(".env.production", "SESSION_KEY=Xq7Lm2Vw9RtKp4Zc\nLEVEL=warn\n")
put("deploy.sh", """
    #!/bin/sh
    set -a
    . "./.env.${STAGE:-production}"
    set +a
    swarm-plan diff --live --images=false --script release.sh -c stack.yml shop && sh release.sh
""")
commit()
Engine()
shell("sh deploy.sh").sends(SESSION_KEY="Xq7Lm2Vw9RtKp4Zc", LEVEL="warn").exits(0)
