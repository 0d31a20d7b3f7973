//! Judges a deploy that follows an earlier state.

use std::collections::BTreeSet;

use swarm_plan_core::plan::diff::{self, Diff};
use swarm_plan_core::source::Sources;
use swarm_plan_core::stack::Stack;

use crate::analysis::PreparationDepth;
use crate::analysis::RulesToRun;
use crate::analysis::causes::join_routes;
use crate::analysis::contents::running;
use crate::analysis::swarm::StackInSwarm;
use crate::analysis::{
    self, ContentLoading, DeployContext, Judgment, JudgmentScope, PlanRequest, PreparedDeploy,
};
use crate::change::age::deploy::set_ages;
use crate::change::history::FixedRejection;
use crate::change::history::uncertain::UncertainBase;
use crate::change::old_state::OldState;
use crate::change::trial::TrialDeploy;
use crate::change::{debug_log, repair};
use crate::deploy::DeployInputs;
use crate::deploy::footprint::LoadedStack;
use crate::deploy::refused::RejectedFiles;
use crate::models::traefik::route_change::{self, RouteChange};
use crate::rules;
use crate::rules::framework::change::ChangeFacts;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Finding;
use crate::rules::framework::rule::Stops;

/// Judges the deploy of `inputs` after an `old` state, and passes the outcome to `work`. If `compares_from` is set, the
/// findings of at least that severity are marked as new or existing. `parsed` is the stack if it has been loaded.
///
/// # Errors
///
/// If Docker rejects the new stack files.
pub(crate) fn judge_after<T>(
    inputs: &DeployInputs,
    parsed: Option<(Sources, Stack)>,
    old: &OldState,
    scope: JudgmentScope,
    compares_from: Option<Severity>,
    work: impl FnOnce(&PreparedDeploy, &Judgment, &Sources) -> T,
) -> Result<T, Box<RejectedFiles>> {
    let finish =
        |old: &OldState, prepared: &PreparedDeploy, mut outcome: Judgment, sources: &Sources| {
            repair::add_warnings_after_rejected_base(inputs, old, &mut outcome.report.findings);
            if let Some(least) = compares_from {
                set_ages(&mut outcome, old, sources, inputs, least);
                add_outages_to_new_findings(&mut outcome, &prepared.stack);
            } else {
                name_compared_commit(&mut outcome.report.findings, old);
            }
            debug_log::deploy_outcome(&inputs.deploy, &outcome, sources);
            work(prepared, &outcome, sources)
        };

    deploy_after(inputs, parsed, old, scope, |prepared, outcome, sources| {
        let Some(uncertain) = UncertainBase::find(inputs, old, &outcome) else {
            return Ok(finish(old, prepared, outcome, sources));
        };

        // The history suggests that a part of the base never ran, as when this change reverts a commit that failed CI.
        // Judge the deploy again after what probably runs, and keep the original errors only as warnings.
        debug_log::uncertain_base(&uncertain.warnings, sources);
        let probable = &old.corrected(uncertain.specs);
        deploy_after(inputs, None, probable, scope, |prepared, mut outcome, sources| {
            replace_findings(&mut outcome.report.findings, uncertain.warnings);
            finish(probable, prepared, outcome, sources)
        })
    })?
}

/// Runs the rules for one deploy after `old`, among the other stacks of its swarm.
fn deploy_after<T>(
    inputs: &DeployInputs,
    parsed: Option<(Sources, Stack)>,
    old: &OldState,
    scope: JudgmentScope,
    work: impl FnOnce(&PreparedDeploy, Judgment, &Sources) -> T,
) -> Result<T, Box<RejectedFiles>> {
    let in_swarm = old.place(inputs);
    let trial = TrialDeploy {
        inputs,
        parsed,
        context: context_after(inputs, old, in_swarm.as_ref(), scope),
        scope,
        allows_rejection: false,
        observe: &|prepared, diff| observe(inputs, old, prepared, diff),
    };
    trial
        .run(work)
        .inspect_err(|_| debug_log::stack(&inputs.deploy, "Docker rejects the new version"))
}

/// Adds the `replacements`, and removes the findings that have the same rules and locations.
fn replace_findings(findings: &mut Vec<Finding>, replacements: Vec<Finding>) {
    findings.retain(|finding| !replacements.iter().any(|it| it.is_at_place_of(finding)));
    findings.extend(replacements);
}

/// Runs only the given `rules` on the update from `old` to `new`, and passes their findings to `work`. Returns `None` if
/// Docker rejects the `new` version.
pub(super) fn judge_versions<T>(
    old: &OldState,
    new: &LoadedStack,
    rules: &BTreeSet<&'static str>,
    work: impl FnOnce(&Diff, Vec<Finding>) -> T,
) -> Option<T> {
    let inputs = &new.inputs;
    let mut levels = inputs.deploy.levels.clone();
    levels.run_only(rules.clone());

    let scope = JudgmentScope { rules: RulesToRun::Verdict, simulation: None };
    let mut context = context_after(inputs, old, None, scope);
    // A search of the history judges many versions, so the slow search for secrets is skipped.
    context.depth = PreparationDepth::Surroundings;
    context.request.levels = &levels;

    let trial = TrialDeploy {
        inputs,
        parsed: Some((new.sources.clone(), new.stack.clone())),
        context,
        scope,
        allows_rejection: false,
        observe: &|prepared, diff| ChangeFacts {
            is_asked: true,
            routes: changed_routes(old, &prepared.stack, diff),
            ..ChangeFacts::default()
        },
    };
    trial.run(|_, outcome, _| Some(work(&outcome.diff?, outcome.report.findings))).ok().flatten()
}

/// Returns the context of a deploy after an old state, in which it has the place `in_swarm`.
fn context_after<'a>(
    inputs: &'a DeployInputs,
    old: &'a OldState,
    in_swarm: Option<&'a StackInSwarm>,
    scope: JudgmentScope,
) -> DeployContext<'a> {
    // The shared simulation of the swarm can be used if it starts from this old state, or from the real swarm.
    let can_reuse_simulation =
        in_swarm.is_some() || old.stack.is_none() && inputs.context().running().is_some();
    // The analysis of the files alone has found their secrets.
    let depth = if scope.rules == RulesToRun::AssumedChange {
        PreparationDepth::Surroundings
    } else {
        PreparationDepth::Secrets
    };
    DeployContext {
        earlier: old.facts(),
        in_swarm: in_swarm.or(inputs.deploy.in_swarm.as_ref()),
        can_reuse_simulation,
        depth,
        ..inputs.context_on(old.on(inputs))
    }
}

/// If a rejected base was skipped, adds a note that names the commit used instead. The hook and the editor need it in
/// each finding, because they print no summary of the change.
fn name_compared_commit(findings: &mut [Finding], old: &OldState) {
    let Some(note) = old.fixed_rejection.as_ref().and_then(FixedRejection::note) else { return };
    for finding in findings.iter_mut().filter(|it| it.is_consequence()) {
        finding.note(note.clone());
    }
}

/// Records in each new finding which routes it takes down.
fn add_outages_to_new_findings(outcome: &mut Judgment, stack: &Stack) {
    let (Some(diff), Some(change)) = (&outcome.diff, &outcome.report.change) else { return };
    let findings = &mut outcome.report.findings;
    join_routes(findings, diff.name, &change.routes, Finding::is_new);
    for finding in findings.iter_mut().filter(|it| it.is_new()) {
        finding.cut_off(diff, stack);
    }
}

/// Judges the change between two versions that Docker both rejects, and passes the findings about that change to `work`.
/// People keep editing such files if a step of their deploy, such as `sed`, makes them valid. Returns `None` if Docker
/// accepts the old version.
pub(crate) fn judge_refused<T>(
    inputs: &DeployInputs,
    old: &OldState,
    rules: RulesToRun,
    work: impl FnOnce(&PreparedDeploy, Vec<Finding>) -> T,
) -> Option<T> {
    if !old.stack.as_ref()?.is_refused {
        return None;
    }

    let trial = TrialDeploy {
        inputs,
        parsed: None,
        context: DeployContext {
            depth: PreparationDepth::Surroundings,
            ..inputs.context_on(old.on(inputs))
        },
        scope: JudgmentScope { rules, simulation: None },
        allows_rejection: true,
        observe: &|prepared, diff| observe(inputs, old, prepared, diff),
    };
    let result = trial.run(|prepared, outcome, _| {
        let mut findings = outcome.report.findings;
        findings.retain(Finding::is_consequence);
        work(prepared, findings)
    });
    result.ok()
}

/// Collects the effects of a deploy that the `diff` of its specs does not show, for the rules about a change.
fn observe(
    inputs: &DeployInputs,
    old: &OldState,
    prepared: &PreparedDeploy,
    diff: &Diff,
) -> ChangeFacts {
    let stack = &prepared.stack;
    // If the whole repository was compared with a commit, that has already found the changed routes and lost inputs.
    let of_repository = old.impact.as_ref().map(|it| &it.facts);
    let mut facts = of_repository.cloned().unwrap_or_default();
    // This tells the rules that the change itself is under review. `check --live` also has a diff, but leaves it unset.
    facts.is_asked = true;
    facts.is_inventory_half_read = prepared.context.is_inventory_half_read;
    facts.base_note = old.fixed_rejection.as_ref().and_then(FixedRejection::note);

    // If Docker rejects the base and an older commit replaces it, the routes have to be compared again.
    let has_other_base = matches!(old.fixed_rejection, Some(FixedRejection::ComparedWith(_)));
    if of_repository.is_none() || has_other_base {
        facts.routes = changed_routes(old, stack, diff);
    }

    // The rest needs the old files, which a running swarm and a new stack do not have.
    let Some(old_inputs) = old.stack.as_ref().and_then(|it| it.inputs.as_ref()) else {
        return facts;
    };
    // Look for edits to other files, such as a mounted `nginx.conf`. That is too slow for each keystroke.
    if !inputs.in_editor {
        inputs.add_unfollowed(stack, old_inputs.tree(), diff, &mut facts);
    }
    // Look for edits that leave the specs as they are: a new default that the shell overrides, or a line of a template.
    facts.overridden = inputs.overridden_edits(stack, old_inputs);
    // If the old version had no services, the diff creates everything and so omits nothing.
    let had_services = !diff.running.services.is_empty();
    if had_services {
        facts.unshown_edits = inputs.unshown_edits(stack, old_inputs, diff);
    }
    facts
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

/// A shortcut for a stack that is the same as in the revision `old_name`: judges its deploy without reading that
/// revision, and passes the outcome to `work`. `reported` are the findings that `check` has for the stack, and `parsed` is
/// the stack if it has been loaded.
///
/// Returns `None` if the shortcut does not apply, and the caller has to use [`judge_after`].
pub(crate) fn judge_unchanged<T>(
    inputs: &DeployInputs,
    reported: &[Finding],
    old_name: &str,
    parsed: Option<(Sources, Stack)>,
    simulation: Option<PlanRequest>,
    work: impl FnOnce(&PreparedDeploy, &Judgment, &Sources) -> Option<T>,
) -> Option<T> {
    let (mut sources, stack) = inputs.to_prepare(parsed);
    let mut context =
        DeployContext { contents: ContentLoading::Read, loaded: Some(&stack), ..inputs.context() };

    // A rule that found nothing for `check` will find nothing in the same files now.
    let mut levels = context.request.levels.clone();
    levels.run_only(rules_behind(reported));
    context.request.levels = &levels;

    let prepared = analysis::prepare(&mut sources, context);
    // A real swarm can differ from the files even if they are unchanged.
    let has_real_swarm = context.running().is_some();
    let is_rejected = prepared.verdict.is_some();
    if has_real_swarm || is_rejected {
        return None;
    }

    // Run the rules that can make a deploy fail, and assume that the same specs already run.
    let scope = JudgmentScope { rules: RulesToRun::Verdict, simulation };
    let mut outcome = analysis::judge(&prepared, &sources, scope);
    let running = running(old_name, &prepared.specs);
    outcome.diff = Some(diff::unchanged(&inputs.name, &prepared.specs, &running));

    // Whether a lack of capacity fails the deploy depends on where the old tasks run, which was not simulated.
    let needs_plan = |it: &Finding| {
        let is_of_capacity = rules::traits(it.rule).depends_on_capacity;
        inputs.cluster.is_some() && (it.stops == Stops::Tasks || is_of_capacity)
    };
    if outcome.concerns().iter().any(|it| needs_plan(it.finding)) {
        return None;
    }

    // Mark the outcome as that of a change, so that old warnings about unchanged services do not affect its status.
    outcome.report.change = Some(ChangeFacts { is_asked: true, ..ChangeFacts::default() }.into());
    debug_log::deploy_outcome(&inputs.deploy, &outcome, &sources);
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
