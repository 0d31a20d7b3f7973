"""Laws about variables with known and unknown values."""
from __future__ import annotations

import copy
import json
import os
import re
import shutil

from support.deploy_scripts import DOCKER, draw_script
from support.faults import EXTRA, FAULTS, TRAPS
from support.scenes import bare
from support.trial import HOOK, Broken, Redraw, Trial, verdict_line
from support.variations import BESIDE_VARIABLE, DEFAULTS
from support.world import SHOWN, World, commands, hide, merged

# Rules whose subject is that a value comes from a variable.
ABOUT_VARIABLES = {"unset-variable", "secret-from-variable"}


def unknown_adds_nothing(trial: Trial) -> None:
    world = trial.start(unknown=0)
    trial.expect(0, "check")
    before = {(it["rule"], it.get("service")) for it in trial.findings("error", "warning")}
    hide(world, trial.rng, 4)
    trial.commit(world)
    for it in trial.findings("error", "warning"):
        if (it["rule"], it.get("service")) not in before and it["rule"] not in ABOUT_VARIABLES:
            raise Broken(f"`check` gains the {it['severity']} {it['rule']}: {it['message']}")
    trial.expect(0, "diff --git HEAD~1")
    if "inventory" in world.traits:
        trial.expect(0, "plan")


def fault_stays_an_error(trial: Trial) -> None:
    world, fault = trial.start(), trial.rng.choice(sorted(FAULTS))
    world.traits.append(fault)
    path = trial.add_service(world, FAULTS[fault])
    lines = (trial.root / path).read_text().splitlines()
    first = lines.index("  extra:") + 1
    last = next((at for at in range(first, len(lines)) if not lines[at].startswith("    ")), len(lines))
    if not any(it["path"] == path and first <= it["range"]["start"]["line"] <= last for it in trial.findings("error")):
        raise Broken(f"`check` has no error for the service `extra` in {path}")


def known_value_is_a_value(trial: Trial) -> None:
    world, rng = bare(trial), trial.rng
    trap, way, stack = rng.choice(sorted(TRAPS)), rng.choice(sorted(SHOWN)), rng.choice(world.stacks)
    world.traits += [trap, way]
    extra = merged(copy.deepcopy(EXTRA), json.loads(json.dumps(TRAPS[trap]).replace("NAME", stack.name)))
    world.documents[stack.files[-1]]["services"]["extra"] = extra

    def found() -> set[str]:
        world.others |= SHOWN[way](world.variables, commands(world))
        trial.commit(world)
        return {it["rule"] for it in trial.findings("error", "warning")} - ABOUT_VARIABLES

    world.variables["UNUSED"] = "1"
    if not (before := found()):
        raise Redraw
    hide(world, rng, 4, extra)
    if changed := before ^ found():
        raise Broken(f"{min(changed)} is {'lost' if min(changed) in before else 'new'} if values come from variables")


def shell_is_the_reference(trial: Trial) -> None:
    """Bash or Make really runs the drawn deploy. We have the same value, or name it as not checked, or warn about it."""
    traits, files = draw_script(trial.rng)
    trial.commit(World(others=files, traits=traits))
    home = trial.root.parent
    trial.write({"../bin/docker": DOCKER})
    (home / "bin/docker").chmod(0o755)

    def setting(config: str) -> str:
        return config.partition("SETTING:")[2].partition("\n")[0].strip()

    def deployed() -> str:
        (home / "deployed").write_text("")
        trial.run(*(["make"] if "Makefile" in files else ["bash", "deploy.sh"]),
                  variables={"PATH": f"{home}/bin:{os.environ['PATH']}", "REAL_DOCKER": str(shutil.which("docker"))})
        (trial.root / "out.yml").unlink(missing_ok=True)
        if not (value := setting((home / "deployed").read_text())):
            raise Redraw
        return value

    real, ours = deployed(), setting(trial.run(trial.program, "config").stdout)
    report = json.loads(trial.run(trial.program, "check", "--format", "json").stdout or "{}")
    told = [report.get("not_checked"), *(it for it in report.get("findings", []) if it["severity"] in ("error", "warning"))]
    if ours != real and "SETTING" not in json.dumps(told):
        raise Broken(f"Docker gets {real}, but `config` has {ours or 'nothing'}, and `check` does not name the variable")
    trial.write({"live.env": files["live.env"].replace("41", "52")})
    changes, answer = deployed() != real, trial.run(trial.program, "diff", "HEAD", "--exit-code")
    if verdict_line(answer.stdout).startswith("✓") and changes != bool(answer.returncode):
        raise Broken(f"the deploy {'changes' if changes else 'stays the same'}, but `diff` says: {verdict_line(answer.stdout)}")


def default_is_no_excuse(trial: Trial) -> None:
    """An error for an unknown variable holds for every value, and so for a default."""
    world, rng = trial.start(unknown=0), trial.rng
    fault, form, path = rng.choice(sorted(BESIDE_VARIABLE)), rng.choice(sorted(DEFAULTS)), rng.choice(sorted(world.documents))
    world.traits += [fault, form]

    def errors(variable: str) -> set[str]:
        keys = re.sub(r"<(\w+)=(.*?)>", variable, json.dumps(BESIDE_VARIABLE[fault]))
        trial.add_service(world, json.loads(keys), path)
        return {it["rule"] for it in trial.findings("error")}

    if not (certain := errors(r"${\1}")):
        raise Redraw
    if lost := certain - errors(DEFAULTS[form]):
        raise Broken(f"with a default, {min(lost)} is no error")
    for line in (HOOK, "diff HEAD --fail-on error"):
        trial.expect(1, line)


LAWS = [
    unknown_adds_nothing,
    fault_stays_an_error,
    known_value_is_a_value,
    shell_is_the_reference,
    default_is_no_excuse,
]
