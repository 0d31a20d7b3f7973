"""The script passes ShellCheck, keeps names as text, and reaches the compared swarm from any shell."""
import os
import shutil
import subprocess
from pathlib import Path

from mocks import commit, expect, put, run
from release_script import LIVE, release, running

STACK = """
services:
  api:
    image: example/api:1.4
    environment: {REGION: "${REGION:-nowhere}", MOTTO: "${MOTTO}", LEVEL: "${LEVEL}", STAGE: "${STAGE}"}
  old: {image: example/old:1.0, hostname: old}
"""
folder = Path("it's $(touch here) `touch here`")
folder.mkdir()
os.chdir(folder)
put("live.env", "REGION=north\nSTAGE=one\n")
put("words.env", "LEVEL=info\n")
put("deploy.sh", """
    set -a
    . ./live.env
    export $(xargs < words.env) MOTTO='a $b; c' STAGE="$1"
    docker stack deploy -c stack.yml shop
""")
put("stack.yml", STACK.split("  old:")[0])
commit()
engine = running(STACK.replace("1.4", "1.3"))
SHELL = {"REGION": "north", "LEVEL": "info", "MOTTO": "a $b; c", "STAGE": "two"}
run(f"{LIVE} --script release.sh shop", **SHELL).exits(0).says("run `sh release.sh`")
if shutil.which("shellcheck"):
    checked = subprocess.run(["shellcheck", "release.sh"], capture_output=True, check=False, text=True)
    expect(checked.returncode == 0, checked.stdout)

done = release(DOCKER_HOST=f"unix://{Path.home()}/none.sock", start=Path.home(), script=str(Path("release.sh").absolute()), **SHELL)
done.exits(0).says("service rm shop_old").expect("a $$b; c" in done.sent and "STAGE: two" in done.sent, f"sends {done.sent}")
done.expect(all(engine.host in it.words for it in done.calls), "does not name the compared swarm")
expect(not list(Path.home().rglob("here")), "a name was run as a command")
