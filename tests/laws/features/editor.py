"""Laws about the language server."""
from __future__ import annotations

import time
from contextlib import closing

from editor import Editor

from support.scenes import commit_before_break
from support.trial import Broken, Redraw, Trial


def editor_equals_check(trial: Trial) -> None:
    """Another program breaks the open stack through other files, and then repairs it."""
    (world, change), can_pull = commit_before_break(trial), trial.rng.random() < 0.5
    world.traits.append("pull" if can_pull else "push")
    path = world.stacks[-1].files[0]
    with closing(Editor(trial.program, trial.root, trial.env(), can_pull)) as editor:
        editor.open(path)
        for step, files in ("break", change), ("repair", {it: world.files().get(it) for it in change}):
            editor.errors(path)
            time.sleep(1)  # The server may still be registering its watchers.
            for name, text in files.items():
                editor.change_on_disk(name, text)
            right = {(it["rule"], it["range"]["start"]["line"]) for it in trial.findings("error") if it["path"] == path}
            if step == "break" and not right:
                raise Redraw
            end = time.monotonic() + 5
            while (shown := editor.errors(path)) != right:
                if time.monotonic() > end:
                    raise Broken(f"after the {step}, the editor shows {sorted(shown)}, and `check` {sorted(right)}")
                time.sleep(0.1)


LAWS = [
    editor_equals_check,
]
