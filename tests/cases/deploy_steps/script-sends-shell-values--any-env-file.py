"""However an env file is saved and loaded, the steps send what `docker stack config` prints in their place, or nothing."""
import random
import subprocess
from pathlib import Path

from mocks import Engine, commit, expect, put
from release_script import LIVE, shell

SEED, TRIALS = 1, 24
STACK = """
services:
  api:
    image: example/api:${TAG:-latest}
    environment: ["LEVEL=${LEVEL:-notice}", "REGION=${REGION-nowhere}", MOTTO]
"""
LOADERS = [
    "set -a; . ./live.env; set +a",
    "set -a; [ -f live.env ] && . ./live.env; set +a",
    ". ./live.env",
    ". ./live.env; export REGION TAG",
    "export $(grep -v '^#' live.env | xargs)",
    "export $(cat live.env)",
    "set -a; eval \"$(tr -d '\\r' < live.env)\"",
    'while IFS= read -r line; do export "$line"; done < live.env',
    "export LEVEL=error; set -a; . ./live.env",
    'set -a; . ./live.env; export TAG="$1"',
]
LINES = {
    "TAG": ["1.5", '"1.5"'],
    "REGION": ["north", '"far north"', "far north", "north # the default", "${LEVEL}-shore", "Köln", ""],
    "LEVEL": ["warn", "'a$b'", "a&b", "$UID"],
    "MOTTO": ["'a; b'", '"two\nlines"', "plain"],
}


def saved(chance: random.Random) -> bytes:
    prefix = chance.choice(["", "", "export "])
    lines = [f"{prefix}{name}={chance.choice(values)}" for name, values in LINES.items() if chance.random() < 0.8]
    chance.shuffle(lines)
    end = chance.choice(["\n", "\n", "\n", "\r\n"])
    return (end.join(lines) + chance.choice([end, ""])).encode(chance.choice(["utf-8", "utf-8", "utf-8", "utf-8-sig", "cp1252"]))


def printed(command: str, text: str = "") -> str:
    return subprocess.run(command, shell=True, input=text, capture_output=True, check=False, text=True, errors="replace").stdout


CONFIG = "docker stack config"
put("stack.yml", STACK)
Engine()
chance = random.Random(SEED)
deployed = 0
for number in range(TRIALS):
    loader, content, program = chance.choice(LOADERS), saved(chance), chance.choice(["sh", "bash"])
    put(".gitignore", "release.sh\n" + chance.choice(["live.env\n", ""]))
    Path("live.env").write_bytes(content)
    put("../reference.sh", f"{loader}\n{CONFIG} -c stack.yml\n")
    put("deploy.sh", f"{loader}\nswarm-plan {LIVE} --script release.sh -c stack.yml shop && sh release.sh\n# {number}\n")
    subprocess.run(["git", "rm", "-q", "--cached", "live.env"], capture_output=True, check=False)
    commit()

    done = shell(f"{program} deploy.sh 1.6")
    trial = f"{program} after `{loader}` with {content!r}"
    if done.deploys:
        deployed += 1
        wanted = printed(f"{program} ../reference.sh 1.6")
        done.exits(0).expect(wanted and printed(f"{CONFIG} -c -", done.sent) == wanted, f"{trial} sends {done.sent}, not {wanted}")
    else:
        done.expect(done.code != 0, f"{trial} passes without a deploy")
# Many of the files are broken on purpose, but a script that always refuses must not pass.
expect(deployed >= TRIALS / 2, f"only {deployed} of {TRIALS} scripts deploy")
