"""Each way of loading an env file gives a step the values that the real deploy script sends."""
import subprocess

from mocks import commit, put, run
from release_script import LIVE, release, running

STACK = """
services:
  api:
    image: example/api:1.4
    environment: {LEVEL: "${LEVEL:-notice}", REGION: "${REGION:-nowhere}"}
"""

LOADERS = [
    "set -a; . ./live.env; . ./private.env; set +a",
    "set -a; . ./private.env; . ./live.env; set +a",
    "export $(grep -v '^#' live.env | xargs)",
    "export $(grep -v '^#' private.env)",
    ". ./live.env; export REGION",
    "export SIDE=left; set -a; . ./derived.env",
    "SIDE=right; set -a; . ./derived.env",
    "set -a; . ./live.env; export REGION=south",
    ". ./exports.env",
    ". ./secrets",
    "export LEVEL=error; set -a; . ./private.env",
    "SIDE=far; set -a; . ./derived.private",
    "set -a; . ./private.env; [ -f .env.local ] && . ./.env.local",
    "set -a; if [ -f private.env ]; then . ./private.env; fi",
    """while IFS= read -r line; do export "$line"; done < spaced.private""",
    "export $(sed 's/#.*//' commented.env | xargs)",
]
put(".gitignore", "private.env\nexports.env\nsecrets\n*.private\n.env.local\nrelease.sh\n")
put("secrets", "export REGION=middle\n")
put("derived.private", "REGION=${SIDE}-shore\n")
put("spaced.private", "REGION=far north\n")
put("commented.env", "LEVEL=warn # don't change\nREGION=coast\n")
put("live.env", '# The live site\nLEVEL=info\nREGION="north"\n')
put("private.env", 'REGION="east"\n')
put("exports.env", "export REGION=west\nLEVEL=debug\n")
put("derived.env", "REGION=${SIDE}-bank\n")
put("stack.yml", STACK)
running(STACK.replace("1.4", "1.3"))
for loader in LOADERS:
    put("deploy.sh", f"{loader}\ndocker stack deploy -c stack.yml shop\n")
    commit()
    real = subprocess.run(["sh", "-c", loader + '\nprintenv LEVEL || echo notice; printenv REGION'], capture_output=True, check=False, text=True)
    level, region = real.stdout.splitlines()
    run(f"{LIVE} --script release.sh shop").exits(0)
    done = release()
    done.exits(0)
    sent = done.sent.replace("'", "")
    done.expect(f"LEVEL: {level}\n" in sent and f"REGION: {region}\n" in sent, f"after `{loader}`, sends {sent}")
