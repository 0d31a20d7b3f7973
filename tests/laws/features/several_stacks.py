"""Laws about repositories with several stacks or environments."""
from __future__ import annotations

import copy
import re
from collections import Counter

from support.faults import FAULTS
from support.scenes import site_edited, site_released, stage_scene
from support.trial import HOOK, Broken, Redraw, Trial
from support.variations import STRANGER, STRANGER_WAYS, STRANGERS, with_stranger
from support.world import APART, World, commands, environments, hide


def choice_only_filters(trial: Trial) -> None:
    world = trial.start(unknown=2)
    stack = trial.rng.choice(world.stacks)
    choices = [f"check --changed {stack.files[-1]}", *([f"check -s {stack.name}"] if world.has_script else [])]
    if trial.findings("error"):
        raise Redraw  # That breaks another law.
    for line in choices:
        trial.expect(0, line)
    taken = next((9001 + at for at, it in enumerate(world.stacks) if it is not stack), None)
    is_between_stacks = taken and world.has_script and not world.variables
    world.traits.append("port-of-another-stack" if is_between_stacks else "undeclared-volume")
    keys = {"ports": [f"{taken}:80"]} if is_between_stacks else FAULTS["undeclared-volume"]
    trial.add_service(world, keys, stack.files[-1])
    for line in ["check", *choices]:
        trial.expect(1, line)


def alternatives_do_not_collide(trial: Trial) -> None:
    """Staging and production have the same port and route, but go to different swarms, or only one of them is deployed."""
    world = World(traits=["environments", trial.rng.choice(sorted(APART))])
    environments(world, trial.rng)
    world.documents["deploy/staging.yml"] = copy.deepcopy(world.documents["deploy/production.yml"])
    world.others |= APART[world.traits[1]](*commands(world))
    hide(world, trial.rng, trial.rng.randint(0, 2))
    trial.commit(world)
    trial.expect(0, "check")
    trial.add_service(world, FAULTS["unknown-key"], trial.rng.choice(world.stacks).files[-1])
    trial.expect(1, "check")


def finding_is_shown_once(trial: Trial) -> None:
    world = trial.start("environments")
    trial.add_service(world, FAULTS["unknown-key"], "deploy/app.yml")
    for line, count in Counter(trial.expect(1, "check --format short").splitlines()).items():
        if count > 1:
            raise Broken(f"`check --format short` prints {count} times: {line}")


def other_stacks_do_not_matter(trial: Trial) -> None:
    """An unrelated stack that stays the same changes no exit code, and is not named. Only JSON lists every stack."""
    before, after = stage_scene(trial, site_edited, site_released)
    kind, way = trial.rng.choice(sorted(STRANGERS)), trial.rng.choice(sorted(STRANGER_WAYS))
    if way == "same-script" and before.others.get("deploy.sh") != after.others.get("deploy.sh"):
        raise Redraw  # The change touches a file of both stacks.
    before.traits += [kind, way]
    hook = " ".join([HOOK, *trial.run("git", "diff", "--staged", "--name-only").stdout.split()])
    lines = (hook, f"diff HEAD --changed --format {trial.rng.choice(['human', 'markdown'])}")
    codes = {line: trial.run(trial.program, *line.split()).returncode for line in lines}

    trial.start_again(*(with_stranger(it.files(), STRANGERS[kind], way) for it in (before, after)))
    for line, code in codes.items():
        if named := re.search(f".*{STRANGER}.*", trial.expect(code, line), re.IGNORECASE):
            raise Broken(f"`{line}` names the other stack: {named[0].strip()}")


LAWS = [
    choice_only_filters,
    alternatives_do_not_collide,
    finding_is_shown_once,
    other_stacks_do_not_matter,
]
