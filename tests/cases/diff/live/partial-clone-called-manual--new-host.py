"""A partial clone that cannot fetch the running commit proves no change by hand, and says so."""
import os
from pathlib import Path

from mocks import Engine, run
from past import HOUR, JOB, SITE, WITH_STATUS, git, new_repository, release

new_repository()
older, newer = release(SITE, 6 * HOUR), release(WITH_STATUS, HOUR)
Engine().deploy(SITE.replace("${TAG}", older))
git("config", "uploadpack.allowFilter", "true")
git("clone", "-q", "--filter=blob:none", Path.cwd().as_uri(), "../job")
os.chdir("../job")
git("remote", "set-url", "origin", (Path.home() / "closed").as_uri())
run(JOB, TAG=newer).exits(0).says("status.example.org").says("Not checked.*partial clone").lacks("manual")
