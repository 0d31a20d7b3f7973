"""A password of the deploy script or of the shell is required, and is written nowhere, even with `--show-secrets`."""
from pathlib import Path

from mocks import commit, expect, put, run
from release_script import LIVE, release, running

STACK = """
services:
  api:
    image: example/api:${TAG}
    environment: {DB_PASSWORD: "${DB_PASSWORD:-none}", SALT: "${SALT:-none}"}
"""
PASSWORD, SALT, TAG = "Xq7Lm2Vw9RtKp4Zc", "Hb4Ns8Dy3WfJu6Ea", "9f2c41d07be3a6581c4d92e07f6b3a15d8c0e742"
put("deploy.sh", f"export DB_PASSWORD={PASSWORD}\ndocker stack deploy -c stack.yml shop\n")
put("stack.yml", STACK)
commit()
running(STACK.replace("${TAG}", "1.3"))
run(f"{LIVE} --show steps shop", TAG=TAG, SALT=SALT).exits(0).hides(PASSWORD).hides(SALT)
run(f"{LIVE} --show-secrets --script release.sh shop", TAG=TAG, SALT=SALT, DB_PASSWORD=PASSWORD).exits(0)
script = Path("release.sh").read_text()
expect(PASSWORD not in script and SALT not in script, f"the script has a private value:\n{script}")

for missing in ("DB_PASSWORD", "SALT"):
    done = release(SALT=SALT) if missing == "DB_PASSWORD" else release(DB_PASSWORD=PASSWORD)
    done.says(missing).expect(not done.calls, f"deploys without {missing}")
done = release(SALT=SALT, DB_PASSWORD=PASSWORD)
done.exits(0).expect(all(it in done.sent for it in (PASSWORD, SALT, TAG)), "does not send the values")
