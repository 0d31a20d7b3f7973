"""A host from an ignored `.env` is shown, although another variable of that file repeats it, and also with a snapshot."""
from mocks import Engine, run
from past import HOUR, release
from private_env import LIVE, SITE, with_ignored_env

Engine().deploy(SITE % ("9f3a6c1e0b7d4c21", "backoffice.teashop.example.org"))
with_ignored_env("TAG=4be19d07a3c58f62\nDOMAIN=counter.teashop.example.org\nHOOK=https://counter.teashop.example.org/walnut\n")
release(SITE % ("${TAG}", "${DOMAIN}") + "    environment: {HOOK: '${HOOK}'}\n", ago=80 * HOUR)
run("snapshot -o ../swarm.json")
for command in (LIVE, f"{LIVE} --format json", "diff --snapshot ../swarm.json --env-file .env shop"):
    run(command).says("4be19d07a3c58f62").says(r"counter\.teashop\.example\.org").says(r"backoffice\.teashop").hides("walnut")
