"""An old commit has `run ${OPTS}`, which matches any command. It does not uncover the token of a later version."""

from mocks import Engine, run
from past import HOUR, enter_shallow_clone, new_repository, release

TOKEN = "Zq81LmXw04TbVc77"
DIFF = "diff --live --images=false shop"


def stack(line: str) -> str:
    return f"services:\n  agent:\n    image: example/agent:1.4\n    {line}\n"


for running in ("run --fast --debug " + TOKEN, "run " + TOKEN):
    new_repository()
    release(stack("command: run ${OPTS}"), 9 * HOUR)
    release(stack("command: run --fast ${HOOK_TOKEN}"), 5 * HOUR)
    Engine().deploy(stack("command: " + running))
    for options in ("", " --format json"):
        run(DIFF + options).says("agent").lacks(TOKEN)
    release(stack("command: run --slow"))
    run(DIFF).says("--slow").lacks(TOKEN)

# Even if no version has a secret, no commit has the value of the variable.
new_repository()
release(stack("command: run ${MODE}"), 9 * HOUR)
Engine().deploy(stack("command: run legacy"))
release(stack("command: run modern"))
run(DIFF).says("modern").lacks("legacy")

for old, new, token in [
    ("command: [run, '-k${HOOK_TOKEN}']", "command: [run, --key, '${HOOK_TOKEN}']", "correcthorse"),
    ("command: [run, '${HOOK_TOKEN}']", "command: [run, --fast, '${HOOK_TOKEN}']", "-correct-horse"),
    ("dns_search: ['${HOOK_TOKEN}.example.org']", "dns_search: ['${HOOK_TOKEN}.example.org', example.com]", TOKEN),
    ("volumes: ['/srv:/www/${HOOK_TOKEN}']", "volumes: ['/srv2:/www/${HOOK_TOKEN}']", TOKEN),
    ("networks: {default: {aliases: ['${HOOK_TOKEN}']}}", "networks: {default: {aliases: ['${HOOK_TOKEN}', b]}}", TOKEN),
]:
    new_repository()
    release(stack(old), 5 * HOUR)
    Engine().deploy(stack(old).replace("${HOOK_TOKEN}", token))
    release(stack(new))
    run(DIFF).says("agent").lacks(token)
    enter_shallow_clone()
    run(DIFF).says("agent").lacks(token)
