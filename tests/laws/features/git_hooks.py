"""Laws about which commits the hook rejects."""
from __future__ import annotations

from collections.abc import Callable

from support.cross_file_changes import MOVES
from support.faults import EDITS, HABITS
from support.scenes import bare, commit_before_break, several
from support.trial import Broken, Redraw, Trial
from support.world import SHOWN, Files, Tree, World, commands, script

# Ways in which the value of COUNT reaches `deploy.sh` from another file.
CALLERS: dict[str, Callable[[str], Files]] = {
    "make": lambda count: {"Makefile": f"deploy:\n\tCOUNT={count} sh deploy.sh\n"},
    "workflow": lambda count: SHOWN["workflow"]({"COUNT": count}, ["sh deploy.sh"]),
    "sourced": lambda count: {"release.sh": "set -a; . ./size.env\nsh deploy.sh\n", "size.env": f"COUNT={count}\n"},
}

# Mistakes that also occur in Compose files and in overrides, so they could pass for a sign that the file is no stack.
DISGUISING: dict[str, Callable[[Tree], Tree]] = {
    "no-image": lambda keys: {key: value for key, value in keys.items() if key != "image"},
    "only-build": lambda keys: {key: value for key, value in keys.items() if key != "image"} | {"build": "."},
    "mem-limit": lambda keys: keys | {"mem_limit": "512m"},
    "profiles": lambda keys: keys | {"profiles": ["tools"]},
    "condition": lambda keys: keys | {"depends_on": {"web": {"condition": "service_healthy"}}},
    "undefined-network": lambda keys: keys | {"networks": ["ledger"]},
    "undefined-secret": lambda keys: keys | {"secrets": ["ledger"]},
    "undefined-volume": lambda keys: keys | {"volumes": ["ledger:/ledger"]},
}


def old_finding_stops_nothing(trial: Trial) -> None:
    world, edit = trial.start(unknown=1), trial.rng.choice(sorted(EDITS))
    path = commit_habit(trial, world)
    world.traits.append(edit)
    trial.write({path: EDITS[edit]((trial.root / path).read_text())})
    if (lines := len(trial.hook(0).splitlines())) > 5:
        raise Broken(f"the hook prints {lines} lines for a commit that adds no finding")


def new_error_stops_the_commit(trial: Trial) -> None:
    """The mistake is in a file that gives the stack a variable, and the stack may have older findings."""
    world, caller = bare(trial), trial.rng.choice(sorted(CALLERS))
    world.traits.append(caller)
    world.documents[world.stacks[0].files[0]]["services"]["web"]["deploy"]["replicas"] = "${COUNT}"
    world.variables["COUNT"] = "2"
    world.others |= script(commands(world)) | CALLERS[caller]("2")
    commit_habit(trial, world)
    trial.write(CALLERS[caller]("twoo"))
    report = trial.hook(1)
    if "replicas" not in report and "COUNT" not in report:
        raise Broken("the hook does not show the new error")


def green_stays_green(trial: Trial) -> None:
    trial.write(commit_before_break(trial)[1])
    if not trial.findings("error"):
        raise Redraw
    trial.hook(1)
    for line in ("check --new", "diff HEAD --changed --fail-on error"):
        trial.expect(1, line)


def secret_is_known_by_value(trial: Trial) -> None:
    """A password that only moves is old, and another password is new, also in the place of the old one."""
    world, move, is_replaced = several(trial), trial.rng.choice(sorted(MOVES)), trial.rng.random() < 0.5
    world.traits += [move, "replaced" if is_replaced else "kept"]
    old, new = "k7Vq9tLm2Xw4", "p3Zr8nBd5Ky1"
    trial.add_service(world, trial.rng.choice([
        {"environment": {"MAIL_PASSWORD": old}},
        {"environment": [f"QUEUE_URL=amqp://shop:{old}@queue.example.org/shop"]},
        {"command": ["serve", f"--password={old}"]}]), world.stacks[0].files[0])
    trial.commit(world)
    trial.write({path: text and text.replace(old, new if is_replaced else old) for path, text in MOVES[move](world).items()})
    trial.hook(int(is_replaced))


def mistake_earns_no_excuse(trial: Trial) -> None:
    world, mistake = bare(trial), trial.rng.choice(sorted(DISGUISING))
    world.has_script = trial.rng.random() < 0.5
    world.traits += [mistake, "script" if world.has_script else "no-script"]
    if world.has_script:
        world.others |= script(commands(world))
    # Without a script, nothing shows the base of an override, so it is not checked even before the mistake.
    files = trial.rng.choice(world.stacks).files
    services = world.documents[trial.rng.choice(files) if world.has_script else files[0]]["services"]
    services["ledger"] = {"image": "registry.example.org/ledger:1.4.2", "deploy": {"replicas": 2}}
    trial.commit(world)
    trial.expect(0, "check")

    services["ledger"] = DISGUISING[mistake](services["ledger"])
    trial.show(world)
    trial.hook(1)


def commit_habit(trial: Trial, world: World) -> str:
    """Commits a service with an error or a warning, and returns the path of its file."""
    world.traits.append(habit := trial.rng.choice(sorted(HABITS)))
    path = trial.add_service(world, HABITS[habit])
    trial.commit(world)
    return path


LAWS = [
    old_finding_stops_nothing,
    new_error_stops_the_commit,
    green_stays_green,
    secret_is_known_by_value,
    mistake_earns_no_excuse,
]
