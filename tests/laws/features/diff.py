"""Laws about comparing two versions of a stack."""
from __future__ import annotations

import json
import re
from typing import Any

from support.harmless_edits import COMPANY, HIDINGS
from support.scenes import bare, fault_added, site_edited, stage_scene, start_site
from support.traefik_site import GATE, HARMS, ROUTINES, site
from support.trial import Broken, Redraw, Trial, diffs, rules_in, verdict_line
from support.variations import EMPTY_OVERLAY, SAME_CONTENT, SELECTIONS, Selection
from support.world import ENV_FILES, NODES, commands


def no_edit_no_change(trial: Trial) -> None:
    world = trial.start()
    trial.expect(0, "diff --git HEAD --exit-code")
    for path, document in world.documents.items():
        world.documents[path] = dict(reversed(document.items()))
    trial.write({path: "# Reviewed.\n" + text for path, text in world.files().items() if path in world.documents})
    trial.expect(0, "diff --git HEAD --exit-code")


def edit_is_seen(trial: Trial) -> None:
    world = trial.start()
    path = trial.rng.choice(sorted(world.documents))
    world.documents[path]["services"]["web"]["working_dir"] = "/srv/next"
    trial.show(world)
    report = json.loads(trial.expect(0, "diff --git HEAD --format json"))

    def restarts(value: Any) -> int:
        if isinstance(value, dict) and value.get("object") == "service":
            return value.get("outcome") == "restart"
        return sum(map(restarts, value.values() if isinstance(value, dict) else value if isinstance(value, list) else []))

    expected = sum(path in it.files for it in world.stacks)
    if restarts(report) != expected:
        raise Broken(f"`diff --git HEAD` restarts {restarts(report)} services for an edit of {path}, not {expected}")


def changed_input_is_seen(trial: Trial) -> None:
    """Either `diff` shows the restart, or it has no ✓ and names the file that it could not follow."""
    world, way = bare(trial), trial.rng.choice(sorted(ENV_FILES))
    world.traits.append(way)
    world.documents = json.loads(json.dumps(world.documents).replace("web:1.4.2", "web:${TAG}"))
    world.variables["TAG"] = "1.4.2"
    world.others |= ENV_FILES[way](commands(world)) | {"production.env": "TAG=1.4.2\n"}
    trial.commit(world)
    trial.expect(0, "diff --git HEAD --exit-code")
    trial.write({"production.env": "TAG=1.5.0\n"})
    report = trial.expect(0, "diff --git HEAD")
    if "1.5.0" not in report and (verdict_line(report).startswith("✓") or "production.env" not in report):
        raise Broken(f"after an edit of production.env, `diff --git HEAD` says: {verdict_line(report)}")


def harm_is_a_finding(trial: Trial) -> None:
    """So the hook and `diff` can both fail for it."""
    harm = HARMS[edit_site(trial, is_harmful=True)]
    gate = "diff HEAD --changed --new"
    trial.expect(1, gate if harm.fails else f"{gate} --fail-on warning")
    report = json.loads(trial.expect(1, "check --new --fail-on warning --format json"))
    if not any(it["severity"] in ("error", "warning") for it in report["findings"]):
        raise Broken("`check --new` fails without a finding")


def verdict_follows_harm(trial: Trial) -> None:
    """The verdict has a ✓ exactly if a change does no harm. The report names the harm, or else the edited service."""
    harm = HARMS.get(edit_site(trial, is_harmful=trial.rng.random() < 0.7))
    for form in ("human", "markdown"):
        report = trial.run(trial.program, "diff", "HEAD", "--format", form).stdout
        if bool(re.search("[✓✅]", verdict_line(report))) == bool(harm):
            raise Broken(f"the verdict of `diff --format {form}` is: {verdict_line(report)}")
        text = " ".join(report.replace("\\", "").split())
        if not re.search(harm.subject if harm else "resizer", text, re.IGNORECASE):
            raise Broken(f"`diff --format {form}` does not name the effect: {verdict_line(report)}")


def company_hides_nothing(trial: Trial) -> None:
    """A harm keeps its findings if the same services also get harmless edits."""
    world, name = start_site(trial, HARMS)
    trial.write(dict.fromkeys(world.files()))
    HARMS[name].edit(world)
    trial.show(world)
    alone = added_rules(trial)

    for company in trial.rng.sample(sorted(COMPANY), 3):
        world.traits.append(company)
        for document in world.documents.values():
            for keys in document["services"].values():
                COMPANY[company](keys)
    trial.show(world)

    if lost := alone - added_rules(trial):
        raise Broken(f"the harmless edits hide {', '.join(sorted(lost))}")
    if HARMS[name].fails:
        trial.expect(1, "diff HEAD")


def unknown_is_no_harm(trial: Trial) -> None:
    """If one side has a variable where the other has a value, nothing is said to be lost."""
    known, name = start_site(trial, HIDINGS)
    unknown = known.copy()
    HIDINGS[name](unknown)

    for direction, world in (("becomes unknown", unknown), ("becomes known", known)):
        trial.show(world)
        if rules := added_rules(trial):
            raise Broken(f"a value that {direction} gets {', '.join(sorted(rules))}")
        trial.expect(0, "diff HEAD")
        trial.commit_files()


def sides_are_alike(trial: Trial) -> None:
    """Two revisions, or two directories, get the verdict that the work tree gets against its revision."""
    edit_site(trial, is_harmful=trial.rng.random() < 0.7)
    trial.commit_files()

    def verdict(*sides: str) -> tuple[int, list[str], list[str]]:
        code, report = trial.report(" ".join(["diff", *sides]))
        return code, sorted(it["summary"]["verdict"] for it in diffs(report)), rules_in(report)

    expected = verdict("HEAD~")
    for side, revision in (("before", "HEAD~"), ("after", "HEAD")):
        trial.run("git", "tag", side, revision)
        trial.run("git", "clone", "-q", "--branch", side, ".", f"../{side}")
    trial.run("git", "checkout", "-q", "before")

    for sides in (["before", "after"], ["before..after"], ["../before", "../after"]):
        if (found := verdict(*sides)) != expected:
            raise Broken(f"`diff {' '.join(sides)}` gives {found}, not {expected}")


def selection_does_not_matter(trial: Trial) -> None:
    """However the edited stack is chosen, `diff` has the same changed services and findings for it."""
    before, after = stage_scene(trial, site_edited, fault_added, fault_added)
    # Named files must exist, are read strictly, and do not pass through the script. Without one, the name is a guess.
    has_unknowns = before.marks or "$" in json.dumps(after.documents)
    if has_unknowns or not before.has_script or before.documents.keys() != after.documents.keys():
        raise Redraw
    edited = [it for it in before.stacks if before.documents[it.files[-1]] != after.documents[it.files[-1]]]
    stack = (edited or before.stacks)[-1]

    def answer(selection: Selection) -> set[str]:
        piped = after.files()[selection.piped] if selection.piped else ""
        _, report = trial.report(f"diff --git HEAD {selection.arguments}", selection.within, piped)
        parts = [it for it in diffs(report) if it["stack"] == stack.name]
        changes = [it for part in parts for step in part["steps"] for it in step["changes"]]
        services = {f"{it['outcome']} {it['name']}" for it in changes if it["object"] == "service" and it["outcome"] != "none"}
        return services.union(*map(rules_in, parts))

    if not (expected := answer(Selection(""))):
        raise Redraw
    needs_neighbor = GATE in before.documents
    selections = SELECTIONS if needs_neighbor else SELECTIONS | SAME_CONTENT
    trial.write({EMPTY_OVERLAY: "services: {}\n"})
    for name in trial.rng.sample(sorted(selections), 3):
        if (found := answer(selections[name](stack))) != expected:
            raise Broken(f"with the selection {name}, `diff` gains {sorted(found - expected)} and loses {sorted(expected - found)}")


def edit_site(trial: Trial, is_harmful: bool) -> str:
    """Commits a working site, and stages a routine edit, a harm, or both. Returns the name of the last."""
    world, rng = site(trial.rng), trial.rng
    trial.commit(world)
    trial.expect(0, "check --fail-on warning")
    before = dict.fromkeys(world.files())
    if not is_harmful or rng.random() < 0.5:
        world.traits.append(rng.choice(sorted(ROUTINES)))
        ROUTINES[world.traits[-1]](world)
    if is_harmful:
        world.traits.append(rng.choice(sorted(HARMS)))
        HARMS[world.traits[-1]].edit(world)
    trial.write(before | world.files())
    trial.run("git", "add", "-A")
    return world.traits[-1]


def added_rules(trial: Trial) -> set[str]:
    """The rules of the errors and warnings that the work tree adds."""
    report = json.loads(trial.run(trial.program, "check", "--new", "--format", "json").stdout)
    return {it["rule"] for it in report["findings"] if it["severity"] in ("error", "warning")}


def old_risk_takes_the_tick(trial: Trial) -> None:
    """A service has a risk that each restart runs into. The report of a new image must not hide it below a ✓."""
    data = {"image": "postgres:17.2", "environment": {"POSTGRES_PASSWORD": "${DB_PASSWORD}"},
            "volumes": ["rows:/var/lib/postgresql/data"]}
    pinned = {"placement": {"constraints": ["node.hostname == w1"]}}
    risks: dict[str, dict[str, Any]] = {
        "unpinned": data,
        "two-writers": {"image": "vaultwarden/server:1.33.2", "volumes": ["rows:/data"],
                        "deploy": pinned | {"update_config": {"order": "start-first"}}},
        "no-curl": {"image": "node:22.2-alpine", "healthcheck": {"test": ["CMD", "curl", "-f", "http://127.0.0.1:3000"]}},
    }
    world, risk = bare(trial, "separate"), trial.rng.choice(sorted(risks))
    world.traits.append(risk)
    world.others["nodes.yml"] = NODES
    document = world.documents[trial.rng.choice(world.stacks).files[0]]
    service = document["services"]["extra"] = risks[risk]
    document.setdefault("volumes", {})["rows"] = {}
    trial.commit(world)

    service["image"] = service["image"].replace(".2", ".4")
    trial.show(world)
    verbose = trial.expect(0, "diff HEAD -v")
    if "warning:" not in verbose or not verdict_line(verbose).startswith("!"):
        raise Broken(f"`diff -v` has no warning, or has it above this verdict: {verdict_line(verbose)}")
    if "(not new)" not in " ".join(trial.expect(0, "diff HEAD --fail-on warning").split()):
        raise Broken("only `diff -v` shows the warning")


LAWS = [
    no_edit_no_change,
    edit_is_seen,
    changed_input_is_seen,
    harm_is_a_finding,
    verdict_follows_harm,
    old_risk_takes_the_tick,
    company_hides_nothing,
    unknown_is_no_harm,
    sides_are_alike,
    selection_does_not_matter,
]
