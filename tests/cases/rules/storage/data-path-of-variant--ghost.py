"""Ghost 7 and the `next` tags keep their content in /home/ghost/content, and reject content at the old path."""
from edits import diff_of, web
from mocks import Run, put, run

OLD = "/var/lib/ghost/content"
NEW = "/home/ghost/content"


def stack(tag: str, path: str) -> str:
    return web(f"volumes: ['posts:{path}']", image=f"ghost:{tag}") + "volumes: {posts: {}}\n"


def check(tag: str, path: str) -> Run:
    put("stack.yml", stack(tag, path))
    return run("check stack.yml --select data-outside-volume,image-data-path-moved")


for tag in ["next", "6-next-alpine", "7.0"]:
    check(tag, NEW).verdict("✓")
    check(tag, OLD).says(f"will not start with data at `{OLD}`.* to `{NEW}`").lacks("data-outside-volume")
check("6", OLD).verdict("✓")
check("6", NEW).says(f"`{OLD}` is not on a volume")

diff_of(stack("6", OLD), "ghost:6", "ghost:6-next").verdict("!✗").says("will not start")
diff_of(stack("6", OLD), "ghost:6", "ghost:6-next", OLD, NEW).verdict("✓")
