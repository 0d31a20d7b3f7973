"""With `given`, the job that deploys would pass and deploy `latest`, so only other runs offer it."""
from mocks import Engine, run
from past import JOB, new_repository, release

new_repository()
release("services:\n  site:\n    image: example/site:${TAG:-latest}\n")
Engine().deploy("services:\n  site:\n    image: example/site:1a2b3c4\n")
run(JOB).exits(1).says("`given`")
run(JOB, CI="true").exits(1).says("`TAG` is not set").lacks("`given`")
