"""A job that is two releases old gets one finding for all services, and nobody is blamed for a change by hand."""
from mocks import run
from past import HOUR, JOB, SITE, WITH_STATUS, check_out, new_repository, release, run_releases

WORKER = "  worker:\n    image: example/site:${TAG}\n"

new_repository()
first, second, third = (release(it + WORKER, hours * HOUR) for it, hours in [(SITE, 6), (WITH_STATUS, 5), (WITH_STATUS, 4)])
run_releases(second, third)
check_out(first)
report = run(JOB, TAG=first).exits(1).says(f"newer commit {third} in `site` and `worker`").lacks("manual|by hand|undoes")
report.expect(report.output.count("swarm-runs-newer-commit") == 1, "has several findings about the stale job")
