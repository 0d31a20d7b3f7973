"""The repositories and changes that several laws start from."""
from __future__ import annotations

import json
from collections.abc import Callable, Mapping
from random import Random

from support.cross_file_changes import BREAKS
from support.faults import EXTRA, FAULTS, HABITS, TRAPS
from support.full_swarms import release, tight
from support.traefik_site import HARMS, ROUTINES, SHOP, site
from support.trial import Redraw, Trial
from support.variations import DEPLOY_LINES, RELEASES
from support.world import LAYOUTS, NODES, World, commands, draw, merged, script


def bare(trial: Trial, layout: str | None = None) -> World:
    """Valid stacks that nothing deploys yet."""
    name = layout or trial.rng.choice(sorted(LAYOUTS))
    trial.world = World(traits=[name])
    LAYOUTS[name](trial.world, trial.rng)
    return trial.world


def several(trial: Trial) -> World:
    """Two or three stacks that one script deploys to known nodes."""
    world = bare(trial, "separate")
    if len(world.stacks) < 2:
        raise Redraw
    world.others |= script(commands(world)) | {"nodes.yml": NODES}
    return world


def commit_before_break(trial: Trial) -> tuple[World, Mapping[str, str | None]]:
    """Commits a repository that passes `check`, and returns it with the files that break it."""
    world, name = several(trial), trial.rng.choice(sorted(BREAKS))
    world.traits.append(name)
    change = BREAKS[name](world)
    trial.commit(world)
    trial.expect(0, "check")
    return world, change


def start_site(trial: Trial, table: Mapping[str, object]) -> tuple[World, str]:
    """Commits a working site, and draws a name from a table."""
    world = site(trial.rng)
    name = trial.rng.choice(sorted(table))
    world.traits.append(name)
    trial.commit(world)
    return world, name


# A scene draws a valid repository, and returns it before and after a change.
Scene = Callable[[Random], tuple[World, World]]


def site_edited(rng: Random) -> tuple[World, World]:
    before, edits = site(rng), ROUTINES | {name: it.edit for name, it in HARMS.items()}
    before.traits.append(name := rng.choice(sorted(edits)))
    edits[name](after := before.copy())
    return before, after


def site_released(rng: Random) -> tuple[World, World]:
    before, name = site(rng), rng.choice(sorted(RELEASES))
    before.traits[0] = name
    RELEASES[name](before, 1)
    RELEASES[name](after := before.copy(), 2)
    return before, after


def fault_added(rng: Random) -> tuple[World, World]:
    before, faults = draw(rng), FAULTS | TRAPS | HABITS
    before.traits.append(name := rng.choice(sorted(faults)))
    after, stack = before.copy(), rng.choice(before.stacks)
    keys = json.loads(json.dumps(faults[name]).replace("NAME.", f"{stack.name}."))
    after.documents[stack.files[-1]]["services"]["extra"] = merged(EXTRA, keys)
    return before, after


def file_moved(rng: Random) -> tuple[World, World]:
    """The script still deploys the old path."""
    way = rng.choice(sorted(DEPLOY_LINES))
    before = World(traits=["file-moved", way])
    LAYOUTS["separate"](before, rng)
    before.others |= script([DEPLOY_LINES[way].replace("NAME", it.name) for it in before.stacks])
    after = before.copy()
    after.documents["shop/swarm.yml"] = after.documents.pop(SHOP)
    return before, after


def tight_released(rng: Random) -> tuple[World, World]:
    before, _ = tight(rng)
    release(after := before.copy(), rng)
    return before, after


def stage_scene(trial: Trial, *scenes: Scene) -> tuple[World, World]:
    """Commits the repository of one of these scenes, and stages its change."""
    before, after = trial.rng.choice(scenes)(trial.rng)
    trial.commit(before)
    trial.stage(before.files(), after.files())
    return before, after
