"""Checks many small variants of one stack for the findings of a rule."""
import json

from mocks import Json, put, run


def findings_of(rule: str, stack: str, *replacements: str) -> list[Json]:
    """Replaces pairs of old and new texts in `stack`, and returns the errors and warnings of `rule` that `check` gives."""
    for old, new in zip(replacements[::2], replacements[1::2], strict=True):
        assert old in stack, old
        stack = stack.replace(old, new)
    put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
    put("stack.yml", stack)

    report = json.loads(run("check --format json").exits(0, 1).stdout)
    assert report["summary"]["stacks"] == 1, report
    return [it for it in report["findings"] if it["rule"] == rule and it["severity"] in ("error", "warning")]
