//! Reviews a deploy that follows an earlier state, for `diff` and the editor's lenses.

use std::collections::BTreeSet;
use std::path::PathBuf;

use swarm_plan_core::hidden::Redactions;
use swarm_plan_core::source::Sources;
use swarm_plan_core::stack::Stack;
use swarm_plan_lint::analysis::not_checked::GapKind;
use swarm_plan_lint::analysis::verdict::ProblemAssessment;
use swarm_plan_lint::analysis::vocabulary::VOCABULARY;
use swarm_plan_lint::analysis::{JudgmentScope, PlanRequest};
use swarm_plan_lint::behavior::stand_ins::StandIns;
use swarm_plan_lint::deploy_tools::command::SwarmSelection;
use swarm_plan_lint::rules::advice::ObjectNames;
use swarm_plan_lint::rules::framework::diagnostic::Severity;
use swarm_plan_lint::rules::framework::finding::{Finding, FindingCause};
use swarm_plan_project::change::assess_problems::Scale;
use swarm_plan_project::change::compare::{compare_valid_parts, judge_rejected, judge_unchanged};
use swarm_plan_project::change::config_edit::LineDetail;
use swarm_plan_project::change::difference::fixes_rejection;
use swarm_plan_project::change::first_deploy;
use swarm_plan_project::change::history::FixedRejection;
use swarm_plan_project::change::not_checked::{hashed_settings, not_checked};
use swarm_plan_project::change::old_state::{OldStack, OldState};
use swarm_plan_project::change::reportable::{ChangeQuestion, ReportableChange, judge_for_report};
use swarm_plan_project::change::settings::WrittenStack;
use swarm_plan_project::deploy::rejected_files::RejectedFiles;
use swarm_plan_project::deploy::{DeployInputs, digests, make_names_relative};

use crate::review::diff_review::{
    Comparison, DiffReview, OldSideKind, OldSpecs, RejectedComparison, ReviewedComparison,
    WrittenVersions,
};
use crate::review::mask::mask_of;
use crate::review::needs::required_variables;
use crate::review::order::{OrderSections, SafeDeployOrder, safe_order};
use crate::review::replaced_contents::ContentComparer;
use crate::review::simulation::SwarmPlan;
use crate::review::stack_diagnostics::StackDiagnostics;
use crate::review::{
    connections, init_scripts, outside_inputs, revert, single_points, status_findings,
};

/// How a comparison is made.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct ComparisonOptions<'a> {
    /// `None` if no task is to be placed.
    pub simulation: Option<PlanRequest>,
    pub order: OrderSections,
    pub show_secrets: bool,
    /// Whether the report shows the changed lines of configs.
    pub shows_lines: bool,
    /// The files whose lines it must not show, because some stack has them as secrets.
    pub secret_files: &'a [PathBuf],
    /// Whether it shows the failures of nodes, as a page does.
    pub shows_failures: bool,
    /// The lowest level at which an added finding fails the command.
    pub fail_on: Option<Severity>,
    /// Whether services that are already down and stay as they are do not fail the command.
    pub excuses_outage: bool,
}

impl ComparisonOptions<'_> {
    /// The lowest level at which a new finding is listed.
    fn least(self) -> Severity {
        self.fail_on.map_or(Severity::Warning, |it| it.min(Severity::Warning))
    }

    fn line_detail(self) -> LineDetail {
        match (self.shows_lines, self.show_secrets) {
            (false, _) => LineDetail::Counted,
            (true, false) => LineDetail::Masked,
            (true, true) => LineDetail::Unmasked,
        }
    }

    fn scale<'o>(self, inputs: &DeployInputs, old: &'o OldState) -> Scale<'o> {
        Scale::new(&inputs.deploy, old, self.least(), self.excuses_outage)
    }
}

/// Compares a deploy with an old state, and passes the result to `show`.
///
/// The result borrows from the analysis, which only lives during this call. That is why it goes to a callback.
///
/// # Errors
///
/// If Docker refuses the new stack files.
pub(crate) fn compare<T>(
    inputs: &DeployInputs,
    old: &OldState,
    options: ComparisonOptions,
    show: impl FnOnce(&ReviewedComparison) -> T,
) -> Result<T, Box<RejectedFiles>> {
    let scope = JudgmentScope { simulation: options.simulation, ..JudgmentScope::default() };
    let question =
        ChangeQuestion { scope, least: options.least(), show_secrets: options.show_secrets };
    judge_for_report(inputs, old, question, |change| {
        let ReportableChange { prepared, outcome, sources, hidden, .. } = change;
        let diff = change.diff();

        let mut secrets = vec![StackDiagnostics { hidden, ..StackDiagnostics::new(sources, &[]) }];
        // The report prints old values too, so the secrets of both versions are masked.
        if let Some(old) = old.stack() {
            secrets.push(StackDiagnostics {
                hidden: &old.hidden,
                ..StackDiagnostics::new(&old.sources, &[])
            });
        }
        let secrets = (!options.show_secrets).then_some(secrets.as_slice());

        // Reports print relative paths. The editor keeps the names as they are.
        let mut display_sources = sources.clone();
        if !inputs.in_editor {
            make_names_relative(&mut display_sources);
        }

        let comparison = Comparison {
            diff,
            plan: outcome.plan.as_ref(),
            sources: &display_sources,
            hidden: secrets,
        };
        let mut review = review(inputs, change, old, comparison, options);
        if change.is_judged_on_hashes && diff.running.is_real_swarm() {
            let unchecked = hashed_settings(diff, &prepared.stack, prepared.calls(sources));
            review.not_checked.add(GapKind::HashedValues, unchecked);
        }
        // An order is no use for a deploy that Docker rejects, and the editor shows none.
        if diff.succeeds() && !inputs.in_editor {
            review.order = safe_order(&comparison, &review, prepared, inputs, options);
        }

        show(&ReviewedComparison { comparison, review: &review })
    })
}

/// Collects what is reported together with a comparison, except for the order of the updates.
///
/// The comparison only has the changes to the specs. The review adds the weighed findings, the routes and calls, the
/// edits as they were written, and what was not checked.
fn review<'a>(
    inputs: &DeployInputs,
    judged: ReportableChange,
    old: &OldState,
    comparison: Comparison,
    options: ComparisonOptions,
) -> DiffReview<'a> {
    let ReportableChange { prepared, outcome, sources, hidden, .. } = judged;
    let Comparison { diff, plan, sources: display_sources, .. } = comparison;
    let is_masked = !options.show_secrets;
    let to_mask = is_masked.then_some(hidden);

    let old_variables = old.stack().and_then(OldStack::environment);
    let change = outcome.report.change.clone().unwrap_or_default();
    let gaps = not_checked(inputs, old, &prepared.stack, sources, diff, &change, plan.is_some());

    let old_specs = old_specs(old);
    // Decide how much each finding counts in the verdict.
    let weighed = options.scale(inputs, old).weigh(outcome, diff);
    let findings =
        with_fitting_help(&weighed.findings, &first_deploy::new_services(diff, old, &change));
    // Loading the files as they are written is only worth it if there are edits to show: the specs differ, only the
    // deploy can evaluate an edit, or an edit has repaired files that Docker rejected. The editor shows none.
    let has_edits =
        !diff.is_empty() || !change.unshown_edits.is_empty() || old.fixed_rejection().is_some();
    let has_effect = has_edits || change.restarts_with_mounted_edit;
    let written = if has_edits && !inputs.in_editor {
        written_versions(&prepared.stack, sources, old)
    } else {
        WrittenVersions::default()
    };

    let old_marks = written.old.as_ref().map_or(&[][..], |it| &it.marks);
    let versions: Vec<&Sources> =
        std::iter::once(sources).chain(old.stack().map(|it| &it.sources)).collect();
    let stand_ins =
        StandIns::of_versions(&prepared.stack, diff.name, old_marks, &versions, &VOCABULARY);
    let findings: Vec<_> = findings.iter().map(|(finding, weight)| (finding, *weight)).collect();
    let mut reported = status_findings::weighed(&findings, sources, to_mask, !inputs.in_editor);
    status_findings::restore_placeholders(&mut reported, &stand_ins, sources, to_mask);

    let was_rejected = old_specs == OldSpecs::Unavailable
        || old.fixed_rejection().is_some()
        || fixes_rejection(&change);
    let has_new_rejection =
        || outcome.report.findings.iter().any(|it| it.is_new() && it.is_rejection());

    let contents = ContentComparer {
        inputs,
        stack: &prepared.stack,
        diff,
        old,
        detail: options.line_detail(),
        secret_files: options.secret_files,
    };

    DiffReview {
        order: SafeDeployOrder::default(),
        // The changes of routes assume that the whole deploy is applied.
        routes: if diff.succeeds() { change.routes.clone() } else { Vec::new() },
        stale_calls: change.stale_calls.clone(),
        swarm: inputs.deploy.swarm_selection().cloned().unwrap_or_default(),
        label: Some(inputs.deploy.label()),
        variables: old_variables.map_or_default(|it| inputs.changed_variables(&prepared.stack, it)),
        // The variables that can restart services besides the edits. A swarm has their values, so only a comparison
        // with old files needs them.
        release_variables: if has_effect && old.stack().is_some() {
            let outside = inputs.outside_values(&prepared.stack);
            inputs.release_variables(&prepared.stack, sources, |name| outside.contains(name))
        } else {
            BTreeSet::new()
        },
        has_mounted_edit: change.restarts_with_mounted_edit,
        status_findings: reported,
        unexplained: weighed.unexplained,
        single_points: plan.filter(|_| options.shows_failures).and_then(|it| {
            single_points::of(&SwarmPlan::of_simulation(it, SwarmSelection::DEFAULT))
        }),
        connections: connections::describe(prepared, sources, to_mask, inputs, &[]),
        image_reasons: digests::reasons(prepared, old.shown_services()),
        init_script_notes: init_scripts::notes(diff, &change),
        old_specs,
        base_note: change.base_note.clone(),
        revert_notes: revert::sentences(diff, &change),

        old_side: match old.impact() {
            Some(impact) => OldSideKind::Revision { gaps: impact.old_gaps.clone() },
            None => OldSideKind::Given,
        },
        is_untouched: old.impact().is_some_and(|it| !it.is_touched),
        object_names: ObjectNames::of(&prepared.stack),
        stand_ins,
        // If no swarm confirms a guessed stack name, suggested commands have a placeholder for it.
        is_name_guessed: prepared.stack.unknown.name && !diff.running.is_real_swarm(),
        // These sentences mention the findings that comments ignore without naming them.
        asides: status_findings::asides(outcome, display_sources),
        not_checked: gaps,
        external_objects: outside_inputs::external_objects(&prepared.stack, diff),
        new_variables: new_variables(inputs, &prepared.stack, sources, old),
        replaced_contents: contents.replaced_contents(),
        config_edits: contents.edits_in_place(),
        written,
        old_values: judged.old_values.clone(),
        unshown_edits: change.unshown_edits.clone(),
        fixed_error: change.fixed_error(),
        shared_paths: prepared.context.inventory_facts.shared_paths.clone(),
        // Docker rejected the old version, and accepts the new one. Replacing one rejection with another is no fix.
        fixes_rejection: was_rejected && diff.succeeds() && !has_new_rejection(),
    }
}

fn old_specs(old: &OldState) -> OldSpecs {
    let stack = old.stack();
    if stack.is_some_and(|it| it.is_refused) {
        OldSpecs::Unavailable
    } else if stack.is_some_and(OldStack::is_guessed)
        || old.fixed_rejection() == Some(&FixedRejection::WithoutHistory)
    {
        OldSpecs::FromValidParts
    } else {
        OldSpecs::Exact
    }
}

/// Returns copies of the `findings`. Those that are only about `new_services` get the help for a first deploy.
fn with_fitting_help(
    findings: &[(&Finding, ProblemAssessment)],
    new_services: &BTreeSet<&str>,
) -> Vec<(Finding, ProblemAssessment)> {
    let copies = findings.iter().map(|&(finding, weight)| {
        let is_new = |service: &String| new_services.contains(service.as_str());
        let mut copy = finding.clone();
        if finding.service.as_ref().is_some_and(is_new)
            && finding.joined_services.iter().all(|(_, it)| is_new(it))
        {
            copy.assume_first_deploy();
        }
        (copy, weight)
    });
    copies.collect()
}

/// Returns both versions of a stack as they are written.
fn written_versions(stack: &Stack, sources: &Sources, old: &OldState) -> WrittenVersions {
    let old_inputs = old.stack().and_then(OldStack::written_inputs);
    let earlier = old_inputs.cloned().map(|mut inputs| {
        let stack = inputs.load_uninterpolated();
        WrittenStack::of(&stack, &inputs.sources)
    });
    WrittenVersions {
        old: old.stack().map(|_| earlier.unwrap_or_default()),
        new: Some(WrittenStack::of(stack, sources)),
    }
}

/// Returns the variables that a stack uses without a default, and that its old files didn't need, unless the deploy
/// computes them itself. A swarm has no files to tell.
fn new_variables(
    inputs: &DeployInputs,
    stack: &Stack,
    sources: &Sources,
    old: &OldState,
) -> BTreeSet<String> {
    let Some(old) = old.stack() else { return BTreeSet::new() };
    let known = required_variables(&old.sources);
    let required = required_variables(sources);

    let computed = &inputs.deploy.source.method.computed_variables;
    let names =
        stack.variables.iter().map(|it| it.name.as_str()).filter(|it| !computed.contains(*it));
    names.filter(|it| required.contains(it) && !known.contains(it)).map(str::to_owned).collect()
}

/// Collects what `diff` shows if Docker cannot load the new stack files: the findings, and the edits since `old` as
/// they are written. There are no specs to compare.
///
/// `dockers_error` supplies Docker's message, and is only called if no finding explains the rejection.
/// `describe_effects` words the comparison of the valid parts of both versions.
pub(crate) fn rejection<Effects: Default>(
    inputs: &DeployInputs,
    refused: RejectedFiles,
    old: &OldState,
    options: ComparisonOptions,
    dockers_error: impl FnOnce(RejectedFiles) -> String,
    describe_effects: impl FnOnce(&ReviewedComparison) -> Effects,
) -> RejectedComparison<Effects> {
    let outcome = judge_rejected(inputs, old);
    let weighed = options.scale(inputs, old).weigh_rejected(&outcome);

    let hidden = inputs.secrets(&refused.sources, &refused.stack);
    let to_mask = (!options.show_secrets).then_some(&hidden);
    // The edits have old values too, so the mask needs the secrets of both versions.
    let mut versions =
        vec![StackDiagnostics { hidden: &hidden, ..StackDiagnostics::new(&refused.sources, &[]) }];
    versions.extend(old.stack().into_iter().map(|it| StackDiagnostics {
        hidden: &it.hidden,
        ..StackDiagnostics::new(&it.sources, &[])
    }));

    let is_untouched = old.impact().is_some_and(|it| !it.is_touched);
    // One misindented line can turn `ports` into a service, and take all later keys from the real one. The edits would
    // then mislead, so show none. A stack that the change doesn't touch has none to show.
    let is_misindented =
        outcome.report.findings.iter().any(|it| matches!(it.cause, FindingCause::Indentation));
    let written = if is_untouched || is_misindented {
        WrittenVersions::default()
    } else {
        written_versions(&refused.stack, &refused.sources, old)
    };
    let mut sources = refused.sources.clone();
    make_names_relative(&mut sources);

    let stand_ins = StandIns::of(&refused.stack, &inputs.name, &refused.sources, &VOCABULARY);
    let mut findings = status_findings::weighed(&weighed.findings, &refused.sources, to_mask, true);
    status_findings::restore_placeholders(&mut findings, &stand_ins, &refused.sources, to_mask);

    RejectedComparison {
        findings,
        stand_ins,
        mask: mask_of(to_mask.map(|_| &versions[..])),
        effects: if written.new.is_some() {
            effects_if_accepted(inputs, old, describe_effects).unwrap_or_default()
        } else {
            Effects::default()
        },
        fixed_error: old.impact().and_then(|it| it.facts.fixed_error()),
        written,
        sources,
        old_name: old.name().to_owned(),
        unexplained: weighed.unexplained.map(|it| (it, dockers_error(refused))),
    }
}

/// Returns what the edits between two versions that Docker cannot load would do, going by their valid parts.
fn effects_if_accepted<Effects>(
    inputs: &DeployInputs,
    old: &OldState,
    describe: impl FnOnce(&ReviewedComparison) -> Effects,
) -> Option<Effects> {
    compare_valid_parts(inputs, old, |prepared, diff, sources| {
        // An effect quotes no value, so there is nothing to mask.
        let connections = connections::describe(prepared, sources, None, inputs, &[]);
        let review = &DiffReview { connections, ..DiffReview::default() };
        let comparison = Comparison { diff, plan: None, sources, hidden: Some(&[]) };
        describe(&ReviewedComparison { comparison, review })
    })
}

/// The options for showing a stack that a change does not touch.
pub(crate) struct UnchangedStackOptions<'a> {
    /// The name of the old state.
    pub old_name: &'a str,
    /// The stack and its sources, if it has been loaded.
    pub parsed: Option<(Sources, Stack)>,
    /// Its findings in the report of the repository.
    pub reported: &'a [Finding],
    /// Whether the calls are listed.
    pub with_calls: bool,
    /// Whether the stack gets at most one line, which names its worst problem.
    pub is_brief: bool,
}

/// Shows a stack as unchanged without reading its earlier version, which the caller knows to be the
/// same.
///
/// Returns `None` if it has a problem that only [`compare`] can describe.
pub(crate) fn unchanged<T>(
    inputs: &DeployInputs,
    UnchangedStackOptions { old_name, parsed, reported, with_calls, is_brief }: UnchangedStackOptions,
    options: ComparisonOptions,
    show: impl FnOnce(&ReviewedComparison) -> T,
) -> Option<T> {
    judge_unchanged(
        inputs,
        reported,
        old_name,
        parsed,
        options.simulation,
        |prepared, outcome, sources| {
            let has_status_finding = !outcome.status_findings().is_empty();
            if has_status_finding && !is_brief {
                return None;
            }

            let is_masked = !options.show_secrets && (has_status_finding || with_calls);
            let hidden = is_masked.then(|| Redactions {
                private: prepared.private_text(sources, None),
                ..inputs.secrets(sources, &prepared.stack)
            });
            let diff = outcome.diff.as_ref()?;
            let plan = outcome.plan.as_ref();
            // No value is shown, so there is nothing to mask.
            let comparison = Comparison { diff, plan, sources, hidden: Some(&[]) };

            let weighed = Scale::of_unchanged(&inputs.deploy).weigh(outcome, diff);
            let status_findings =
                status_findings::weighed(&weighed.findings, sources, hidden.as_ref(), true);
            let label = Some(inputs.deploy.label());
            let swarm = inputs.deploy.swarm_selection().cloned().unwrap_or_default();
            let mut review = DiffReview {
                label,
                status_findings,
                swarm,
                is_untouched: true,
                unexplained: weighed.unexplained,
                ..DiffReview::default()
            };

            if with_calls {
                review.connections =
                    connections::describe(prepared, sources, hidden.as_ref(), inputs, &[]);
            }
            Some(show(&ReviewedComparison { comparison, review: &review }))
        },
    )
}
