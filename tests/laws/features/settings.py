"""Laws about settings, `init`, baselines and ignore comments."""
from __future__ import annotations

import copy
import json
import re

from support.faults import EDITS, FAULTS, HABITS, TRAPS
from support.repeated_harms import SEQUELS
from support.scenes import start_site
from support.traefik_site import SHOP
from support.trial import Broken, Trial
from support.world import APART, NODES, World, commands, draw, environments, hide


def baseline_accepts_its_findings(trial: Trial) -> None:
    world, edit = trial.start(unknown=1), trial.rng.choice(["comment-above", "other-service"])
    world.traits.append(habit := trial.rng.choice(sorted(HABITS)))
    # A port in a shared file is a conflict that Docker refuses, and no baseline accepts that.
    path = trial.add_service(world, HABITS[habit], world.stacks[0].files[-1 if "ports" in HABITS[habit] else 0])
    trial.write({"base.json": trial.expect(1, "check --format json --fail-on warning")})
    trial.write({path: EDITS[edit]((trial.root / path).read_text())})
    trial.expect(0, "check --baseline base.json --fail-on warning")


def init_adds_nothing(trial: Trial) -> None:
    """Staging and production have the same port, and need not meet. The files of `init` add no knowledge."""
    world = World(traits=["environments", trial.rng.choice(sorted(APART))])
    environments(world, trial.rng)
    world.documents["deploy/staging.yml"] = copy.deepcopy(world.documents["deploy/production.yml"])
    world.others |= APART[world.traits[1]](*commands(world))
    trial.commit(world)
    for line in ("check", "plan", "init", "check", "plan", "ports"):
        trial.expect(0, line)


def listing_equals_script(trial: Trial) -> None:
    """With `discover = false`, the settings say all that a plain script says."""
    world = draw(trial.rng)
    while "script" not in world.traits:
        world = draw(trial.rng)
    if "environments" in world.traits:
        # Without the script, only an inventory shows that staging and production share a swarm.
        world.others["nodes.yml"] = NODES
    hide(world, trial.rng, trial.rng.randint(0, 4))
    trial.commit(world)

    flaws = FAULTS | TRAPS | HABITS
    flaw = trial.rng.choice(sorted(flaws))
    world.traits.append(flaw)
    trial.add_service(world, flaws[flaw])

    def in_stack_files() -> set[str]:
        return {f"{it['severity']} {it['rule']} in {it['path']}:{it['range']['start']['line']}: {it['message']}"
                for it in trial.findings("error", "warning", "info") if it["path"] in world.documents}

    discovered = in_stack_files()
    entries = [f'{{ name = "{it.name}", files = {json.dumps(it.files)}, with-registry-auth = true }},\n' for it in world.stacks]
    settings = f"discover = false\nstacks = [\n{''.join(entries)}]\n"
    trial.write({"swarm-plan.toml": settings + world.others.get("swarm-plan.toml", "")})
    for finding in sorted(discovered ^ in_stack_files()):
        raise Broken(f"the list {'loses' if finding in discovered else 'adds'} the {finding}")


def comment_accepts_one_harm(trial: Trial) -> None:
    """The comment that a report prints accepts that harm. It stops no later commit, and accepts no later harm."""
    _, name = start_site(trial, SEQUELS)
    planned, unplanned = SEQUELS[name]
    file = trial.root / SHOP
    gate = "diff HEAD --fail-on warning"

    file.write_text(file.read_text().replace(*planned))
    report = trial.expect(1, gate)
    place = re.search(rf"{SHOP}:(\d+)", report)
    comment = re.search(r"# swarm-plan: [^`\n]*", report)
    if not place or not comment:
        raise Broken("the report has no place, or no comment that accepts the harm")

    lines = file.read_text().splitlines(keepends=True)
    at = int(place[1]) - 1
    indent = lines[at].removesuffix(lines[at].lstrip())
    lines.insert(at, indent + comment[0].replace("REASON", "agreed for this release") + "\n")
    file.write_text("".join(lines))
    trial.expect(0, gate)
    trial.commit_files()

    file.write_text(file.read_text().replace("resizer:3.1.0", "resizer:3.1.1"))
    trial.expect(0, gate)

    file.write_text(file.read_text().replace(*unplanned))
    trial.expect(1, gate)
    trial.expect(1, "check --new --fail-on warning")


LAWS = [
    baseline_accepts_its_findings,
    init_adds_nothing,
    listing_equals_script,
    comment_accepts_one_harm,
]
