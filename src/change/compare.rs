//! Judges a deploy that follows an earlier state.

use std::collections::BTreeSet;

use rustc_hash::FxHashSet;
use swarm_plan_core::plan::diff::{self, Diff, Object};
use swarm_plan_core::source::Sources;
use swarm_plan_core::stack::Stack;

use crate::analysis::Depth;
use crate::analysis::Rules;
use crate::analysis::causes::join_routes;
use crate::analysis::contents::running;
use crate::analysis::judge::judge_change;
use crate::analysis::not_checked::{Kind, NotChecked};
use crate::analysis::outcome::starts_tasks;
use crate::analysis::swarm::StackInSwarm;
use crate::analysis::{self, Contents, Context, Judgment, PlanRequest, Prepared, Scope};
use crate::change::history::FixedRejection;
use crate::change::history::uncertain::UncertainBase;
use crate::change::old_state::OldStack;
use crate::change::old_state::OldState;
use crate::change::{repair, review};
use crate::deploy::footprint::Loaded;
use crate::deploy::refused::Refused;
use crate::deploy::{Inputs, lookups};
use crate::models::traefik::route_change::{self, RouteChange};
use crate::remote::engine::may_hide_objects;
use crate::rules;
use crate::rules::framework::change::ChangeFacts;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Finding;
use crate::rules::framework::rule::Stops;

/// Judges a deploy that follows an old state, and passes the outcome to `work`. With a level in `marks_from`, the
/// findings from that level on are compared with those of the old state. `parsed` is the stack if it has been loaded.
///
/// # Errors
///
/// If Docker refuses the new stack files.
pub(crate) fn judge_after<T>(
    inputs: &Inputs,
    parsed: Option<(Sources, Stack)>,
    old: &OldState,
    scope: Scope,
    marks_from: Option<Severity>,
    work: impl FnOnce(&Prepared, &Judgment, &Sources) -> T,
) -> Result<T, Box<Refused>> {
    let (mut sources, stack) = inputs.to_prepare(parsed);
    let in_swarm = old.place(inputs);
    let context =
        Context { loaded: Some(&stack), ..context_after(inputs, old, in_swarm.as_ref(), scope) };
    let prepared = Refused::unless(analysis::prepare(&mut sources, context), &sources)?;

    let mut outcome =
        judge_change(&prepared, &sources, scope, &|diff| observe(inputs, old, &prepared, diff));
    let Some(uncertain) = UncertainBase::find(inputs, old, &outcome) else {
        complete(&mut outcome, inputs, old, &prepared, &sources, marks_from);
        return Ok(work(&prepared, &outcome, &sources));
    };

    // A part of the base has probably never run, so the deploy follows another state.
    let old = &old.corrected(uncertain.specs);
    let mut sources = inputs.sources.clone();
    let in_swarm = old.place(inputs);
    let prepared =
        analysis::prepare(&mut sources, context_after(inputs, old, in_swarm.as_ref(), scope));
    let mut outcome =
        judge_change(&prepared, &sources, scope, &|diff| observe(inputs, old, &prepared, diff));

    let findings = &mut outcome.report.findings;
    findings.retain(|finding| !uncertain.warnings.iter().any(|it| it.is_at_place_of(finding)));
    findings.extend(uncertain.warnings);
    complete(&mut outcome, inputs, old, &prepared, &sources, marks_from);
    Ok(work(&prepared, &outcome, &sources))
}

/// Runs some `rules` on one version of a stack after another, and passes their findings to `work`. Returns `None` if
/// Docker refuses the `new` version.
pub(super) fn judge_versions<T>(
    old: &OldState,
    new: &Loaded,
    rules: &BTreeSet<&'static str>,
    work: impl FnOnce(&Diff, Vec<Finding>) -> T,
) -> Option<T> {
    let inputs = &new.inputs;
    let mut levels = inputs.deploy.levels.clone();
    levels.run_only(rules.clone());

    let scope = Scope { rules: Rules::Verdict, simulation: None };
    let (mut sources, stack) = inputs.to_prepare(Some((new.sources.clone(), new.stack.clone())));
    let mut context = Context {
        loaded: Some(&stack),
        depth: Depth::Surroundings,
        ..context_after(inputs, old, None, scope)
    };
    context.request.levels = &levels;
    let prepared = Refused::unless(analysis::prepare(&mut sources, context), &sources).ok()?;

    let outcome = judge_change(&prepared, &sources, scope, &|diff| ChangeFacts {
        is_asked: true,
        routes: changed_routes(old, &prepared.stack, diff),
        ..ChangeFacts::default()
    });
    Some(work(&outcome.diff?, outcome.report.findings))
}

/// Returns the context of a deploy after an old state, in which it has the place `in_swarm`.
fn context_after<'a>(
    inputs: &'a Inputs,
    old: &'a OldState,
    in_swarm: Option<&'a StackInSwarm>,
    scope: Scope,
) -> Context<'a> {
    let is_swarm_current =
        in_swarm.is_some() || old.stack.is_none() && inputs.context().running().is_some();
    // The analysis of the files alone has found their secrets.
    let depth =
        if scope.rules == Rules::AssumedChange { Depth::Surroundings } else { Depth::Secrets };
    Context {
        earlier: old.facts(),
        in_swarm: in_swarm.or(inputs.deploy.in_swarm.as_ref()),
        is_swarm_current,
        depth,
        ..inputs.context_on(old.on(inputs))
    }
}

/// Adds the harms of a repair to an outcome, and marks its new findings from the level `marks_from` on.
fn complete(
    outcome: &mut Judgment,
    inputs: &Inputs,
    old: &OldState,
    prepared: &Prepared,
    sources: &Sources,
    marks_from: Option<Severity>,
) {
    repair::add_harms(inputs, old, &mut outcome.report.findings);
    let Some(least) = marks_from else {
        // Without a report of the whole change, each finding has to say what it was compared with.
        if let Some(note) = old.fixed_rejection.as_ref().and_then(FixedRejection::note) {
            for finding in outcome.report.findings.iter_mut().filter(|it| it.is_consequence()) {
                finding.note(note.clone());
            }
        }
        return;
    };
    review::mark_new(outcome, old, sources, inputs, least);

    if let (Some(diff), Some(change)) = (&outcome.diff, &outcome.report.change) {
        let findings = &mut outcome.report.findings;
        join_routes(findings, diff.name, &change.routes, |it| it.is_new);
        for finding in findings.iter_mut().filter(|it| it.is_new) {
            finding.cut_off(diff, &prepared.stack);
        }
    }
}

/// Judges the change between two versions that Docker both refuses, and passes its findings to `work`. The deploy
/// probably has a step that makes them valid. Returns `None` if Docker accepts the old version.
pub(crate) fn judge_refused<T>(
    inputs: &Inputs,
    old: &OldState,
    rules: Rules,
    work: impl FnOnce(&Prepared, Vec<Finding>) -> T,
) -> Option<T> {
    if !old.stack.as_ref()?.is_refused {
        return None;
    }

    let mut sources = inputs.sources.clone();
    let context = Context { depth: Depth::Surroundings, ..inputs.context_on(old.on(inputs)) };
    let prepared = analysis::prepare(&mut sources, context);

    let scope = Scope { rules, simulation: None };
    let outcome =
        judge_change(&prepared, &sources, scope, &|diff| observe(inputs, old, &prepared, diff));
    let mut findings = outcome.report.findings;
    findings.retain(Finding::is_consequence);
    Some(work(&prepared, findings))
}

/// Returns what a deploy changes beyond its specs.
fn observe(inputs: &Inputs, old: &OldState, prepared: &Prepared, diff: &Diff) -> ChangeFacts {
    let stack = &prepared.stack;
    let mut facts = old.effect.as_ref().map(|it| it.facts.clone()).unwrap_or_default();
    facts.base_note = old.fixed_rejection.as_ref().and_then(FixedRejection::note);

    // The routes of an effect were compared with the base, even if Docker rejects that.
    let skips_base = matches!(old.fixed_rejection, Some(FixedRejection::ComparedWith(_)));
    if old.effect.is_none() || skips_base {
        facts.routes = changed_routes(old, stack, diff);
    }

    // The editor shows what an edit of the open files does, and cannot wait for a search of the others.
    if let Some(files) = old.stack.as_ref().and_then(OldStack::files)
        && !inputs.in_editor
    {
        inputs.add_unfollowed(stack, files, diff, &mut facts);
    }
    if let Some(old) = old.stack.as_ref().and_then(|it| it.inputs.as_ref()) {
        facts.overridden = inputs.overridden_edits(stack, old);
        if !diff.running.services.is_empty() {
            facts.unshown_edits = inputs.unshown_edits(stack, old, diff);
        }
    }

    ChangeFacts {
        is_asked: true,
        is_inventory_half_read: prepared.context.is_inventory_half_read,
        ..facts
    }
}

/// Returns what a deploy does to the routes, with the secrets of the old files masked.
fn changed_routes(old: &OldState, stack: &Stack, diff: &Diff) -> Vec<RouteChange> {
    let earlier = old.stack.as_ref().map_or(&stack.surroundings.routing, |it| &it.routing);
    let mut routes = route_change::of_deploy(diff, earlier, old.others.as_ref(), stack);
    if let Some(old) = &old.stack {
        for route in &mut routes {
            route.hide(&old.hidden);
        }
    }
    routes
}

/// Returns the keys of the services of which a deploy may start a task.
fn started_services<'a>(diff: &'a Diff) -> FxHashSet<&'a str> {
    let services = diff.changes().filter(|it| it.object == Object::Service && starts_tasks(it));
    services.filter_map(|it| it.key.as_deref()).collect()
}

/// Judges a deploy whose earlier version, `old_name`, is the same, without reading that version. Passes the
/// outcome to `work`. `parsed` is the stack if it has been loaded. `reported` are its findings in the report of the
/// repository.
///
/// Returns `None` if it has a problem that only [`judge_after`] can decide.
pub(crate) fn judge_unchanged<T>(
    inputs: &Inputs,
    reported: &[Finding],
    old_name: &str,
    parsed: Option<(Sources, Stack)>,
    simulation: Option<PlanRequest>,
    work: impl FnOnce(&Prepared, &Judgment, &Sources) -> Option<T>,
) -> Option<T> {
    let (mut sources, stack) = inputs.to_prepare(parsed);
    let mut context =
        Context { contents: Contents::Read, loaded: Some(&stack), ..inputs.context() };

    // A rule that found nothing for that report finds nothing in the same files again.
    let mut levels = context.request.levels.clone();
    levels.run_only(rules_behind(reported));
    context.request.levels = &levels;

    let prepared = analysis::prepare(&mut sources, context);
    if prepared.verdict.is_some() || context.running().is_some() {
        return None;
    }

    let scope = Scope { rules: Rules::Verdict, simulation };
    let mut outcome = analysis::judge(&prepared, &sources, scope);
    let running = running(old_name, &prepared.specs);
    outcome.diff = Some(diff::unchanged(&inputs.name, &prepared.specs, &running));

    // Whether such a problem fails the deploy depends on the tasks that already run.
    let needs_plan = |it: &Finding| {
        let is_of_capacity = rules::traits(it.rule).depends_on_capacity;
        inputs.cluster.is_some() && (it.stops == Stops::Tasks || is_of_capacity)
    };
    if outcome.concerns().iter().any(|it| needs_plan(it.finding)) {
        return None;
    }

    outcome.report.change = Some(ChangeFacts { is_asked: true, ..ChangeFacts::default() }.into());
    work(&prepared, &outcome, &sources)
}

/// Returns the rules of some findings, and those whose findings these can have replaced.
fn rules_behind(findings: &[Finding]) -> BTreeSet<&'static str> {
    let mut ids: BTreeSet<_> = findings.iter().map(|it| it.rule).collect();
    for (specific, general) in rules::COVERED {
        if ids.contains(specific) {
            ids.insert(general);
        }
    }
    ids
}

/// Returns the checks that could not be made for the services that change.
pub(crate) fn not_checked(
    inputs: &Inputs,
    old: &OldState,
    stack: &Stack,
    sources: &Sources,
    diff: &Diff,
    change: &ChangeFacts,
    is_placed: bool,
) -> NotChecked {
    let changed = started_services(diff);
    let mut part = stack.clone();
    part.services.retain(|it| changed.contains(it.name.value.as_str()));
    let mut gaps = inputs.not_checked(&part, sources, is_placed);

    // A lookup also decides whether an unchanged service restarts.
    gaps.add(Kind::ImageLookups, lookups::failures(stack, sources));
    if may_hide_objects(&old.running.name) {
        let created = diff.changes().filter(|it| it.outcome == diff::Outcome::Create);
        gaps.add(Kind::HiddenObjects, created.map(|it| &it.name));
    }
    if inputs.deploy.method.tool().has_switches() {
        add_unknown_switches(&mut gaps, inputs, old, diff);
    }

    // Both sides have the same name, whatever it is.
    if old.stack.is_some() {
        gaps.remove(Kind::StackName);
    }
    if changed.is_empty() {
        for kind in [Kind::ExternalNetworks, Kind::ExternalSecrets, Kind::ExternalConfigs] {
            gaps.remove(kind);
        }
    }

    gaps.add(Kind::ChangedFiles, &change.unfollowed);
    gaps.add(Kind::ChangedFiles, change.stale_configs.values().flatten());
    gaps.add_lost(&change.lost, &inputs.deploy.label());
    let lacks_history = old.fixed_rejection == Some(FixedRejection::WithoutHistory);
    if lacks_history || old.stack.as_ref().is_some_and(|it| it.is_refused) {
        gaps.add(Kind::RunningState, [&inputs.name]);
    }
    gaps
}

/// Adds the services whose fate depends on a switch of the deploy tool that is not known.
fn add_unknown_switches(gaps: &mut NotChecked, inputs: &Inputs, old: &OldState, diff: &Diff) {
    let flags = inputs.deploy.flags();
    if flags.prune.is_none() {
        let left = diff.left.iter().filter(|it| it.object == Object::Service);
        gaps.add(Kind::PruneSwitch, left.map(|it| &it.name));
    }

    if flags.resolve_image.is_none() && old.stack.is_none() {
        let services = diff.changes().filter(|it| it.object == Object::Service);
        let kept = services.filter(|it| it.outcome < diff::Outcome::Create);
        gaps.add(Kind::PullSwitch, kept.map(|it| &it.name));
    }
}
