"""`main` has made the edit of the running hotfix too, but in another part of the file. That is no squash merge."""
from mocks import put, run
from past import HOUR, JOB, SITE, git, new_repository, release, run_releases


def settings(first: int, second: int) -> str:
    sections = [[f"{name} {it}\n" for it in range(8)] for name in ("mail", "payment")]
    for lines, timeout in zip(sections, (first, second)):
        lines[4] = f"timeout {timeout}\n"
    return "".join(sections[0] + sections[1])


new_repository()
put("app.txt", settings(5, 5))
earlier = release(SITE, 80 * HOUR)
git("checkout", "-q", "-b", "urgent")
put("app.txt", settings(5, 30))
run_releases(earlier, release(SITE, 50 * HOUR), 49 * HOUR)

git("checkout", "-q", "main")
put("app.txt", settings(30, 5))
run(JOB, TAG=release(SITE)).exits(0).says("HEAD might lack")
