"""If Git cannot read the commits, the deploy job doesn't know what runs, and gives `?`. A shallow clone gets its `✓`."""
import os
from pathlib import Path

from mocks import run
from past import HOUR, JOB, SITE, deploy_in_turn, enter_shallow_clone, git, new_repository, release

RUNNING = SITE.replace("    deploy:", "    environment: {THEME: plain}\n    deploy:")
new_repository()
release(RUNNING, 80 * HOUR)
release(RUNNING.replace("plain", "dark"))
deploy_in_turn(RUNNING.replace("${TAG}", "1.3"), RUNNING.replace("${TAG}", "1.4"), 70 * HOUR)
run(JOB, TAG="1.5").exits(0).verdict("✓")

origin = Path.cwd()
enter_shallow_clone()
run(JOB, TAG="1.5").exits(0).verdict("✓")

os.chdir(origin)
blob = git("rev-parse", "HEAD~:stack.yml")
Path(".git/objects", blob[:2], blob[2:]).unlink()
run(JOB, TAG="1.5").exits(0).verdict("?").says("git fsck")
