"""No report shows a value of an ignored file, in whichever syntax the deploy reads it."""
from pathlib import Path

from mocks import Engine, commit, put, run

STACK = "services: {api: {image: 'example/api:1.4', environment: {INVITE: '${INVITE:-none}'}}}\n"
DEPLOY = "docker stack deploy -c stack.yml shop\n"
WAYS = [
    {"Makefile": f"include local.env\nexport\ndeploy:\n\t{DEPLOY}", "local.env": "LEVEL=1\nINVITE := walnut\n"},
    {"deploy.sh": f". ./local.sh\n{DEPLOY}", "local.sh": "true && export INVITE=walnut\n"},
    {"deploy.sh": f"set -a; . ./local.env\n{DEPLOY}", "local.env": ". ./local.more.env\n", "local.more.env": "INVITE=walnut\n"},
    {"deploy.sh": f'. ./local.env\nexport INVITE="$WORD-tree"\n{DEPLOY}', "local.env": "WORD=walnut\n"},
]
put(".gitignore", "local.*\n")
put("stack.yml", STACK)
Engine().deploy(STACK)
for files in WAYS:
    for path, text in files.items():
        put(path, text)
    commit()
    run("diff --live --images=false shop --show-secrets -v").says("walnut")
    for command in ("diff shop -v", "diff shop --format json", "check -v"):
        run(f"{command} --live --images=false").hides("walnut")
    for path in files:
        Path(path).unlink()
