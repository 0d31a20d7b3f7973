//! Judges a deploy that follows an earlier state.

use std::collections::{BTreeMap, BTreeSet};

use swarm_plan_core::plan::diff::{self, Diff};
use swarm_plan_core::source::{Files, Sources};
use swarm_plan_core::stack::Stack;
use swarm_plan_lint::analysis::contents::running;
use swarm_plan_lint::analysis::merge_by_cause::join_routes;
use swarm_plan_lint::analysis::swarm::StackInSwarm;
use swarm_plan_lint::analysis::{
    self, ContentLoading, DeployAnalysis, DeployContext, JudgmentScope, PlanRequest,
    PreparationDepth, PreparedDeploy, RulesToRun,
};
use swarm_plan_lint::behavior::calls::stale;
use swarm_plan_lint::behavior::traefik;
use swarm_plan_lint::behavior::traefik::route_change::{self, RouteChange};
use swarm_plan_lint::rules;
use swarm_plan_lint::rules::framework::change::{ChangeFacts, FileEdits};
use swarm_plan_lint::rules::framework::diagnostic::Severity;
use swarm_plan_lint::rules::framework::finding::Finding;
use swarm_plan_lint::rules::framework::rule::FailureScope;

use crate::change::age::deploy::set_ages;
use crate::change::context::ChangedDeploy;
use crate::change::history::FixedRejection;
use crate::change::history::assumed_base::AssumedBase;
use crate::change::old_state::OldState;
use crate::change::stack_version::TrialDeploy;
use crate::change::{age, debug_log, moved_directories, repair};
use crate::deploy::DeployInputs;
use crate::deploy::footprint::LoadedStack;
use crate::deploy::rejected_files::RejectedFiles;

/// Reads the files that the rules need, but skips the slow search for secrets in them.
const WITHOUT_SECRET_SEARCH: PreparationDepth = PreparationDepth::Surroundings;

/// Judges the deploy of `inputs` after an `old` state, and passes the outcome to `work`. If the history suggests that
/// part of `old` never ran, the deploy is judged after what probably runs instead.
///
/// If `min_compared_severity` is set, the findings of at least that severity are marked as new or existing. `parsed` is
/// the stack if it has been loaded.
///
/// # Errors
///
/// If Docker rejects the new stack files.
pub(super) fn judge_after<T>(
    inputs: &DeployInputs,
    parsed: Option<(Sources, Stack)>,
    old: &OldState,
    scope: JudgmentScope,
    min_compared_severity: Option<Severity>,
    work: impl FnOnce(&PreparedDeploy, &DeployAnalysis, &Sources) -> T,
) -> Result<T, Box<RejectedFiles>> {
    deploy_after(inputs, parsed, old, scope, |prepared, mut outcome, sources| {
        // The first outcome stands if `old` is a real swarm, or if the history casts no doubt on it.
        let Some((files, corrections)) = old.files().zip(AssumedBase::find(inputs, old, &outcome))
        else {
            complete_outcome(&mut outcome, inputs, old, prepared, sources, min_compared_severity);
            return Ok(work(prepared, &outcome, sources));
        };

        // Part of the base probably never ran, as when this change reverts a commit that failed CI. Judge the deploy
        // again, and keep the original errors only as warnings.
        debug_log::uncertain_base(&corrections.warnings, sources);
        let probable = &files.corrected(corrections.specs).into();
        deploy_after(inputs, None, probable, scope, |prepared, mut outcome, sources| {
            replace_findings(&mut outcome.report.findings, corrections.warnings);
            complete_outcome(
                &mut outcome,
                inputs,
                probable,
                prepared,
                sources,
                min_compared_severity,
            );
            work(prepared, &outcome, sources)
        })
    })?
}

/// Adds to the `outcome` of a deploy what follows from its `old` state, once the rules have run, and logs the result.
///
/// `min_compared_severity` is the lowest severity at which findings are marked as new or existing. It is `None` if
/// only the problems of the update itself are wanted, as in the Git hook and the editor.
fn complete_outcome(
    outcome: &mut DeployAnalysis,
    inputs: &DeployInputs,
    old: &OldState,
    prepared: &PreparedDeploy,
    sources: &Sources,
    min_compared_severity: Option<Severity>,
) {
    repair::add_warnings_after_rejected_base(inputs, old, &mut outcome.report.findings);
    if let Some(severity) = min_compared_severity {
        set_ages(outcome, old, prepared, sources, inputs, severity);
        add_outages_to_new_findings(outcome, &prepared.stack);
    } else {
        // If Docker rejects the base, an older commit may replace it. The hook and the editor print no summary that
        // could say so, so the findings have to.
        name_compared_commit(&mut outcome.report.findings, old);
    }
    debug_log::deploy_outcome(&inputs.deploy, outcome, sources);
}

/// Runs the rules for a deploy of `inputs` on top of `old`, among the other stacks of its swarm, and passes the outcome
/// to `work`. `parsed` is the stack if it has been loaded. Fails if Docker rejects the new files.
fn deploy_after<T>(
    inputs: &DeployInputs,
    parsed: Option<(Sources, Stack)>,
    old: &OldState,
    scope: JudgmentScope,
    work: impl FnOnce(&PreparedDeploy, DeployAnalysis, &Sources) -> T,
) -> Result<T, Box<RejectedFiles>> {
    let in_swarm = old.place(inputs);
    let trial = TrialDeploy {
        inputs,
        parsed,
        context: context_after(inputs, old, in_swarm.as_ref(), scope),
        scope,
        allows_rejection: false,
        // The last argument is the diff as if Docker accepted the files, which here is the real one.
        observe: &|prepared, diff| collect_change_facts(inputs, old, prepared, diff, diff),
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

/// Judges the update from `old` to `new`, and passes its diff and findings to `work`. A rule runs only if it is in
/// `rules` and also in [`RulesToRun::Verdict`], the rules that decide a deploy's status.
///
/// Returns `None` if Docker rejects the `new` version.
///
/// The search of the Git history uses this to ask whether an earlier commit would have failed, so it skips the
/// simulation and any work that only a report needs.
pub(super) fn judge_versions<T>(
    old: &OldState,
    new: &LoadedStack,
    rules: &BTreeSet<&'static str>,
    work: impl FnOnce(&Diff, Vec<Finding>) -> T,
) -> Option<T> {
    let inputs = &new.inputs;
    let mut levels = inputs.deploy.options.levels.clone();
    levels.run_only(rules.clone());

    let scope = JudgmentScope { rules: RulesToRun::Verdict, simulation: None };
    let mut context = context_after(inputs, old, None, scope);
    // A search of the history judges many versions, so the slow search for secrets is skipped.
    context.depth = WITHOUT_SECRET_SEARCH;
    context.request.levels = &levels;

    let trial = TrialDeploy {
        inputs,
        parsed: Some((new.sources.clone(), new.stack.clone())),
        context,
        scope,
        allows_rejection: false,
        observe: &|prepared, diff| {
            let routes = changed_routes(inputs, old, &prepared.stack, diff);
            for_change_review(ChangeFacts { routes, ..ChangeFacts::default() })
        },
    };
    let judged = trial.run(|_, outcome, _| {
        let diff = outcome.diff?;
        Some(work(&diff, outcome.report.findings))
    });
    judged.ok().flatten()
}

/// Marks `facts` as those of a change that is itself under review, as in `diff`. In contrast, `check --live` has a diff
/// only to check the files against a swarm.
fn for_change_review(facts: ChangeFacts) -> ChangeFacts {
    ChangeFacts { is_asked: true, ..facts }
}

/// Returns the context for judging a deploy after an `old` state. `in_swarm` is the stack's entry in a simulated swarm
/// that starts from that state, if there is one.
fn context_after<'a>(
    inputs: &'a DeployInputs,
    old: &'a OldState,
    in_swarm: Option<&'a StackInSwarm>,
    scope: JudgmentScope,
) -> DeployContext<'a> {
    // The stacks of a swarm share one simulation of its tasks. This deploy can only reuse it if it starts from `old`:
    // either `in_swarm` says so, or `old` is the real swarm.
    let starts_from_real_swarm = || old.stack().is_none() && inputs.context().running().is_some();
    let can_reuse_simulation = in_swarm.is_some() || starts_from_real_swarm();
    // `AssumedChange` runs only the rules that depend on what runs. The slow search for secrets is left to the check of
    // the files alone.
    let depth = if scope.rules == RulesToRun::AssumedChange {
        WITHOUT_SECRET_SEARCH
    } else {
        PreparationDepth::Secrets
    };
    DeployContext {
        in_swarm: in_swarm.or(inputs.deploy.swarm.in_swarm.as_ref()),
        can_reuse_simulation,
        depth,
        ..inputs.context_on(old.swarm_before(inputs))
    }
}

/// If a rejected base was skipped, adds a note that names the commit used instead. The hook and the editor need it in
/// each finding, because they print no summary of the change.
fn name_compared_commit(findings: &mut [Finding], old: &OldState) {
    let Some(note) = old.fixed_rejection().and_then(FixedRejection::note) else { return };
    for finding in findings.iter_mut().filter(|it| it.is_consequence()) {
        finding.note(note.clone());
    }
}

/// Records in each new finding which routes it takes down.
fn add_outages_to_new_findings(outcome: &mut DeployAnalysis, stack: &Stack) {
    let (Some(diff), Some(change)) = (&outcome.diff, &outcome.report.change) else { return };
    let findings = &mut outcome.report.findings;
    join_routes(findings, diff.name, &change.routes, Finding::is_new);
    for finding in findings.iter_mut().filter(|it| it.is_new()) {
        finding.cut_off(diff, stack);
    }
}

/// Judges the change between two versions that Docker both rejects, and passes the findings about that change to `work`.
/// People keep editing such files if a step of their deploy, such as `sed`, makes them valid. Returns `None` if Docker
/// accepts the old version, or `old` is a running swarm.
pub(super) fn judge_refused<T>(
    inputs: &DeployInputs,
    old: &OldState,
    rules: RulesToRun,
    work: impl FnOnce(&PreparedDeploy, Vec<Finding>) -> T,
) -> Option<T> {
    let assumed = valid_parts(old)?;
    let swarm_before = old.swarm_before(inputs);
    let trial = TrialDeploy {
        inputs,
        parsed: None,
        context: DeployContext { depth: WITHOUT_SECRET_SEARCH, ..inputs.context_on(swarm_before) },
        scope: JudgmentScope { rules, simulation: None },
        allows_rejection: true,
        observe: &|prepared, diff| {
            // `diff` lacks the rejected services, and takes the others for new. It cannot say which would restart.
            let if_accepted = prepared.compare_with(assumed.shown_services());
            collect_change_facts(inputs, old, prepared, diff, &if_accepted)
        },
    };
    let result = trial.run(|prepared, outcome, _| {
        let mut findings = outcome.report.findings;
        findings.retain(Finding::is_consequence);
        work(prepared, findings)
    });
    result.ok()
}

/// Compares the valid parts of two versions that Docker both rejects, and passes the result to `work`. Returns `None`
/// if Docker accepts the old version, or `old` is a running swarm.
pub fn compare_valid_parts<T>(
    inputs: &DeployInputs,
    old: &OldState,
    work: impl FnOnce(&PreparedDeploy, &Diff, &Sources) -> T,
) -> Option<T> {
    let assumed = valid_parts(old)?;
    let mut sources = inputs.sources.clone();
    let context = DeployContext { depth: WITHOUT_SECRET_SEARCH, ..inputs.context() };
    let prepared = analysis::prepare(&mut sources, context);
    let diff = prepared.compare_with(assumed.shown_services());
    Some(work(&prepared, &diff, &sources))
}

/// Returns the state that the valid parts of the `old` files would give, if Docker rejects those files.
fn valid_parts(old: &OldState) -> Option<OldState> {
    Some(old.stack().filter(|it| it.is_refused)?.as_if_accepted(old.name()).into())
}

/// Returns the findings for stack files that Docker cannot load, each marked as new or existing. If Docker rejects the
/// `old` files too, this includes the findings about the change between their valid parts.
pub fn judge_rejected(inputs: &DeployInputs, old: &OldState) -> DeployAnalysis<'static> {
    let mut outcome = DeployAnalysis::default();
    outcome.report.findings = if let Some(impact) = old.impact() {
        // The comparison of the whole repository has already checked the files, and marked the findings.
        impact.findings.clone()
    } else {
        let analyzed =
            analysis::findings_of(vec![(&mut inputs.sources.clone(), inputs.context())]).pop();
        let mut findings = analyzed.unwrap_or_default().report.findings;
        age::of_rejected_stack(&mut findings, old);
        findings
    };

    let of_change = judge_refused(inputs, old, RulesToRun::Verdict, |_, findings| findings);
    outcome.report.findings.extend(of_change.unwrap_or_default());
    outcome
}

/// Collects the effects of a deploy that the `diff` of its specs does not show, such as lost routes, for the rules
/// about a change.
///
/// `if_accepted` equals `diff`, unless Docker rejects both versions. It then compares their valid parts.
fn collect_change_facts(
    inputs: &DeployInputs,
    old: &OldState,
    prepared: &PreparedDeploy,
    diff: &Diff,
    if_accepted: &Diff,
) -> ChangeFacts {
    let stack = &prepared.stack;
    // A comparison of the whole repository, if there was one, has already found facts such as the changed routes.
    let known_facts = old.impact().map(|it| &it.facts);
    // If Docker rejects the base and an older commit replaces it, the routes have to be compared again.
    let has_other_base = matches!(old.fixed_rejection(), Some(FixedRejection::ComparedWith(_)));
    let routes = match known_facts.filter(|_| !has_other_base) {
        Some(facts) => facts.routes.clone(),
        None => changed_routes(inputs, old, stack, diff),
    };

    // A running swarm and a new stack have no old files.
    let old_inputs = old.stack().and_then(|it| it.inputs.as_ref());
    let old_tree = old_inputs.map(|it| -> &dyn Files { it.tree() });
    let new = ChangedDeploy { inputs, context: old.change_context() };
    for_change_review(ChangeFacts {
        routes,
        stale_calls: stale::of_deploy(diff, stack, old.specs().facts.stack.as_deref()),
        // These are the running services, of any stack, that call a database of this one. Only a swarm shows them.
        database_callers: match old {
            OldState::Swarm(swarm) => swarm.real.database_callers(diff.name),
            OldState::Files(_) => BTreeMap::new(),
        },
        deploy: known_facts.map(|it| it.deploy.clone()),
        moved_directories: moved_directories::find(inputs, old_tree, diff),
        files: old_inputs.map(|it| file_edits(new, it, stack, diff, if_accepted)),
        ..ChangeFacts::default()
    })
}

/// Returns the file edits that `diff` does not show, such as a new default in `${TAG:-2}` while the shell sets `TAG`.
///
/// `if_accepted` equals `diff`, unless Docker rejects both versions. It then compares their valid parts.
fn file_edits(
    new: ChangedDeploy,
    old_inputs: &DeployInputs,
    stack: &Stack,
    diff: &Diff,
    if_accepted: &Diff,
) -> FileEdits {
    // Comparing other files, such as a mounted `nginx.conf`, is too slow for each keystroke.
    let of_other_files = if new.in_editor {
        FileEdits::default()
    } else {
        new.edits_of_other_files(stack, old_inputs.tree(), if_accepted)
    };
    // Only an update can hide an edit. The diff of a first deploy shows everything as created.
    let is_update = !diff.running.services.is_empty();
    FileEdits {
        overridden: new.overridden_edits(stack, old_inputs),
        unshown_edits: if is_update {
            new.unshown_edits(stack, old_inputs, diff)
        } else {
            Vec::new()
        },
        ..of_other_files
    }
}

/// Returns what a deploy does to Traefik's routes, with the secrets of the old files masked.
fn changed_routes(
    inputs: &DeployInputs,
    old: &OldState,
    stack: &Stack,
    diff: &Diff,
) -> Vec<RouteChange> {
    let old_routing = match old {
        OldState::Files(files) => files.stack.routing.clone(),
        OldState::Swarm(swarm) => {
            let config = |name: &str| swarm.real.configs.get(name, diff)?.bytes();
            traefik::read_running(diff, stack, &config, inputs.tree())
        }
    };
    // If the change also covers other stacks, the route changes that those cause are left to their own reports.
    let other_stacks = old.files().and_then(|it| it.others.as_ref());
    let mut routes = route_change::of_deploy(diff, &old_routing, other_stacks, stack);
    if let Some(old_files) = old.stack() {
        for route in &mut routes {
            route.hide(&old_files.hidden);
        }
    }
    routes
}

/// A shortcut for a stack that is the same as in the revision `old_name`: judges its deploy without reading that
/// revision, and passes the outcome to `work`. `reported` are the findings that `check` has for the stack, and `parsed` is
/// the stack if it has been loaded.
///
/// Returns `None` if there is a real swarm, Docker rejects the files, or the status depends on where the old tasks run.
/// The caller then has to use [`judge_after`].
pub fn judge_unchanged<T>(
    inputs: &DeployInputs,
    reported: &[Finding],
    old_name: &str,
    parsed: Option<(Sources, Stack)>,
    simulation: Option<PlanRequest>,
    work: impl FnOnce(&PreparedDeploy, &DeployAnalysis, &Sources) -> Option<T>,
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

    // Of the rules that are still on, run those that decide a deploy's status.
    let scope = JudgmentScope { rules: RulesToRun::Verdict, simulation };
    let mut outcome = analysis::judge(&prepared, &sources, scope);
    // The old side has the same files, so today's specs stand in for what runs.
    let assumed_swarm = running(old_name, &prepared.specs);
    outcome.diff = Some(diff::unchanged(&inputs.name, &prepared.specs, &assumed_swarm));

    let has_nodes = inputs.cluster.is_some();
    // The shortcut has not placed the old tasks on the nodes, so it cannot judge a finding that depends on them.
    if has_nodes && outcome.status_findings().iter().any(|it| depends_on_old_tasks(it.finding)) {
        return None;
    }

    // In the review of a change, old warnings about unchanged services do not affect the status.
    outcome.report.change = Some(for_change_review(ChangeFacts::default()).into());
    debug_log::deploy_outcome(&inputs.deploy, &outcome, &sources);
    work(&prepared, &outcome, &sources)
}

/// Whether the effect of a finding, such as a lack of memory, can depend on where the old tasks run.
fn depends_on_old_tasks(finding: &Finding) -> bool {
    finding.stage.stops == FailureScope::Tasks
        || rules::definition(finding.rule).depends_on_capacity()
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
