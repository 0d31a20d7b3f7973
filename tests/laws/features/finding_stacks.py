"""Laws about finding stacks and following their deploy."""
from __future__ import annotations

import json

from support.deploy_commands import FOLLOWED, OPAQUE, PROGRAMS
from support.faults import FAULTS
from support.trial import Broken, Redraw, Trial, verdict_line
from support.unknown_steps import draw_unread
from support.world import LOOKALIKES, NODES, World


def lookalike_adds_nothing(trial: Trial) -> None:
    world, name = trial.start(unknown=1), trial.rng.choice(sorted(LOOKALIKES))
    if not world.has_script or trial.findings("error"):
        raise Redraw
    world.traits.append(name)
    world.others |= LOOKALIKES[name](world, world.stacks[0]) | {"nodes.yml": NODES}
    trial.commit(world)
    for line in ("check", "plan", "ports", "diff --git HEAD --exit-code"):
        trial.expect(0, line)
    trial.add_service(world, FAULTS["undeclared-volume"], world.stacks[0].files[-1])
    trial.expect(1, "check")


def unread_step_is_unknown(trial: Trial) -> None:
    """What an unknown program may change gets no error, and an edit of what it reads is shown or named. The rest is judged."""
    traits, files = draw_unread(trial.rng)
    trial.commit(World(others=files, traits=traits))
    for line in ("check", "diff HEAD --exit-code"):
        trial.expect(0, line)
    trial.write({path: text.replace("spring", "autumn") for path, text in files.items()})
    if not (line := verdict_line(trial.expect(0, "diff HEAD --changed"))).startswith("✓"):
        raise Broken(f"after an unrelated edit, `diff` says: {line}")
    source = next(path for path, text in files.items() if "1.4.2" in text)
    trial.write({source: files[source].replace("1.4.2", "1.5.0")})
    report = trial.expect(0, "diff HEAD")
    if "1.5.0" not in report and (verdict_line(report).startswith("✓") or source not in report):
        raise Broken(f"after an edit of {source}, `diff` says: {verdict_line(report)}")
    if "stack.yml" in files:
        trial.write(files | {"stack.yml": files["stack.yml"].replace("replicas", "replcas")})
        if "replcas" not in trial.expect(1, "check --new --fail-on warning"):
            raise Broken("`check --new` does not show a new typo")
    trial.write(files | {"wiki/stack.yml": files["wiki/stack.yml"].replace("replicas", "replcas")})
    trial.expect(1, "check")


def every_deploy_counts(trial: Trial) -> None:
    """Bash really runs a script. Each call of Docker gives a stack with its files, or its line is listed as not checked."""
    forms = FOLLOWED | OPAQUE
    drawn = dict(zip(("shop", "blog", "wiki"), trial.rng.sample(sorted(forms), 3), strict=True))
    script = "#!/bin/bash\ndocker stack deploy -c stack.yml base\n"
    service = "services:\n  web:\n    image: example/web:1.4\n"
    files, lines = {"stack.yml": service}, {}
    for name, form in drawn.items():
        script += forms[form].replace("NAME", name) + "\n"
        lines[name] = script.count("\n")
        files |= {f"{name}.yml": service, f"{name}.live.yml": "services:\n  web:\n    deploy: {replicas: 2}\n"}
    trial.commit(World(others=files | {"deploy.sh": script}, traits=list(drawn.values())))

    programs = trial.root.parent / "programs"
    programs.mkdir(exist_ok=True)
    for name, text in PROGRAMS.items():
        (programs / name).write_text(text)
        (programs / name).chmod(0o755)
    calls = trial.run("bash", "deploy.sh", variables={"PATH": f"{programs}:{trial.env()['PATH']}"}).stdout.splitlines()
    if len(calls) <= len(drawn):
        raise Broken(f"Bash deploys only {calls}")

    _, report = trial.report("check")
    stacks = [[it["name"], *it["files"]] for it in report["stacks"]]
    for call in (it.split() for it in calls[1:]):
        name = call[0].removesuffix("-copy")
        is_listed = f'"deploy.sh:{lines[name]} ' in json.dumps(report["not_checked"])
        if call not in stacks and (drawn[name] in FOLLOWED or not is_listed):
            raise Broken(f"`{drawn[name]}` deploys {call}, but `check` has {stacks}")


LAWS = [
    every_deploy_counts,
    lookalike_adds_nothing,
    unread_step_is_unknown,
]
