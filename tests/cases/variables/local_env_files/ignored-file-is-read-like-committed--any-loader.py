"""With `--live`, an env file gives the same findings and outcomes whether Git ignores it or not."""
import random
import shutil
from pathlib import Path

from mocks import Engine, commit, expect, put, run

SEED, TEXTS_PER_LOADER = 1, 2
STACK = """
services:
  api:
    image: example/api:${TAG:-1.4}
    environment: {LEVEL: "${LEVEL:-notice}"}
  mail:
    image: example/mail:2.0
    environment: {REGION: "${REGION:-north}"}
    deploy: {replicas: "${COPIES:-1}"}
"""
DEPLOY = "docker stack deploy -c stack.yml shop"
LOADERS = [
    ("deploy.sh", f"set -a; . ./.env; set +a\n{DEPLOY}\n"),
    ("deploy.sh", f"set -a; [ -f .env ] && . ./.env\n{DEPLOY}\n"),
    ("deploy.sh", f". ./.env\n{DEPLOY}\n"),
    ("deploy.sh", f"export $(grep -v '^#' .env | xargs)\n{DEPLOY}\n"),
    ("deploy.sh", f'export LEVEL=error; set -a; . ./.env; export TAG="$1"\n{DEPLOY}\n'),
    ("deploy.sh", f"set -a; . ./.env; . ./shared.env\n{DEPLOY}\n"),
    ("deploy.sh", f"set -a; . ./shared.env; . ./.env\n{DEPLOY}\n"),
    ("deploy.sh", f"while IFS== read -r key value; do export \"$key=$value\"; done < .env\n{DEPLOY}\n"),
    ("deploy.sh", "docker compose -f stack.yml config | sed 1d | docker stack deploy -c - shop\n"),
    ("deploy.sh", f'if [ -z "$CI" ]; then set -a; . ./.env; fi\n{DEPLOY}\n'),
    ("Makefile", f"include .env\nexport\n\ndeploy:\n\t{DEPLOY}\n"),
]
LINES = {
    "TAG": ["1.4", "1.5", '"1.4"'],
    "LEVEL": ["notice", "warn", "a&b", "notice # the default"],
    "REGION": ["north", '"far north"', "far north", "${LEVEL}-shore"],
    "COPIES": ["1", "2", "three"],
}


def saved(chance: random.Random) -> bytes:
    lines = [f"{name}={chance.choice(values)}" for name, values in LINES.items() if chance.random() < 0.8]
    end = chance.choice(["\n", "\n", "\n", "\r\n"])
    return (end.join(lines) + end).encode()


def review(content: bytes, ignored: str) -> tuple[object, ...]:
    """Reviews an edit of `.env` since the commit that runs."""
    shutil.rmtree(".git", ignore_errors=True)
    put(".gitignore", ignored)
    put(".env", "TAG=1.4\nLEVEL=notice\nREGION=north\nCOPIES=1\n")
    commit()
    Path(".env").write_bytes(content)
    check, diff = (run(f"{command} --live --images=false --format json") for command in ("check", "diff shop"))
    findings = sorted((it["rule"], it["severity"]) for it in check.findings())
    return findings, diff.outcomes, diff.code


put("stack.yml", STACK)
put("shared.env", "LEVEL=notice\n")
Engine().deploy(STACK)
chance = random.Random(SEED)
for script, text in LOADERS:
    put(script, text)
    for _ in range(TEXTS_PER_LOADER):
        content = saved(chance)
        committed, ignored = review(content, ""), review(content, ".env\n")
        expect(committed == ignored, f"{text!r} with {content!r} gives {committed} if committed, and {ignored} if ignored")
    Path(script).unlink()
