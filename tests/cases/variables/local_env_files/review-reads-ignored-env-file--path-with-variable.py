"""The default of a path names an ignored file as it names a committed one. Without a default, the variables are unknown."""
from mocks import Engine, commit, put, run

STACK = "services: {api: {image: 'example/api:${TAG:-1.4}'}}\n"
put("stack.yml", STACK)
put(".gitignore", ".env*\n")
put(".env", "TAG=1.5\n")
Engine().deploy(STACK.replace("1.4", "1.5"))
for path, verdict in (('"${ENV_FILE:-./.env}"', "✓"), ('"./$ENV_FILE"', "?"), ("./.env.$1", "?")):
    put("deploy.sh", f"set -a; . {path}\ndocker stack deploy -c stack.yml shop\n")
    commit()
    run("diff --live --images=false shop").exits(0).verdict(verdict).lacks("→ 1.4")
run("diff --live --images=false --env-file .env shop").exits(0).verdict("✓").says("no changes")
