"""Compares a committed stack with an edited one, for cases that try many small edits."""
from mocks import Run, commit, put, run


def diff_of(stack: str, *replacements: str) -> Run:
    """Commits `stack`, replaces pairs of old and new texts in it, and runs `diff`."""
    put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
    put("stack.yml", stack)
    # Git needs a difference, even if the previous edit started from the same stack.
    put("edit.txt", repr(replacements))
    commit()
    for old, new in zip(replacements[::2], replacements[1::2], strict=True):
        assert old in stack, old
        stack = stack.replace(old, new)
    put("stack.yml", stack)
    return run("diff HEAD")


def web(*settings: str, image: str = "example/shop:4.2") -> str:
    """Returns a stack whose only service has these lines."""
    return f"services:\n  web:\n    image: {image}\n" + "".join(f"    {it}\n" for it in settings)
