"""The swarm runs a hotfix that changes only code. The release of `main` says so, unless `main` has those changes."""
from mocks import put, run
from past import HOUR, JOB, SITE, git, new_repository, release, run_releases

LINES = "".join(f"line {it}\n" for it in range(20))


def release_after(*commands: str):
    """Runs a hotfix of two commits. `main` edits another line of its file, runs some Git commands, and is released."""
    new_repository()
    put("app.txt", LINES)
    first = release(SITE, 80 * HOUR)
    git("checkout", "-q", "-b", "urgent")
    put("app.txt", LINES.replace("line 3\n", "tried\n"))
    release(SITE, 51 * HOUR)
    put("app.txt", LINES.replace("line 3\n", "repaired\n"))
    put("notes [1].txt", "refunds\n")
    run_releases(first, release(SITE, 50 * HOUR), 49 * HOUR)

    git("checkout", "-q", "main")
    put("app.txt", LINES.replace("line 18\n", "feature\n"))
    release(SITE, 40 * HOUR)
    for command in commands:
        git(*command.split())
        release(SITE, 30 * HOUR)
    put("app.txt", "rewritten\n")
    tag = release(SITE)
    objects = git("count-objects")
    job = run(JOB, TAG=tag).exits(0).verdict("✓")
    return job.expect(git("count-objects") == objects, "it has written objects")


release_after().says("HEAD might lack")
release_after("cherry-pick urgent~").says("HEAD might lack")
release_after("merge --squash urgent").lacks("branch")
release_after("cherry-pick urgent~ urgent").lacks("branch")
release_after("checkout urgent -- .").lacks("branch")
