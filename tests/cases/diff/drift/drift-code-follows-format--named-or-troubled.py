"""An unknown value alone gives 0 for a whole swarm, and 1 for a named stack. A stack without a file gives 1 in every format."""

from mocks import Engine, expect, run
from past import new_repository, release

STACK = "services:\n  site:\n    image: example/site:${TAG}\n"
FORMS = ("", "-v", "--format json", "--format markdown", "--format html")


def codes(stack: str = "") -> set[int]:
    return {run(f"diff --live --exit-code --images=false {stack} {it}").says("site|no changes").code for it in FORMS}


new_repository()
release(STACK)
engine = Engine()
engine.deploy(STACK.replace("${TAG}", "1.4"))
expect(codes() == {0}, "an unknown value counts as drift")
expect(codes("shop") == {1}, "a named stack passes")

engine.deploy("services: {site: {image: 'example/blog:2.0'}}", "blog")
expect(codes() == {1}, "a stack without a file is no drift in some format")
run("diff --live --exit-code --images=false --format markdown").says("blog is running, but has no stack file")
