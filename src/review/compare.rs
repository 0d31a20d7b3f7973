//! Reviews a deploy that follows an earlier state, for `diff` and the editor's lenses.

use std::cell::LazyCell;
use std::collections::BTreeSet;
use std::path::PathBuf;

use swarm_plan_core::hidden::Redactions;
use swarm_plan_core::source::Sources;
use swarm_plan_core::stack::Stack;
use swarm_plan_lint::analysis::gaps::GapKind;
use swarm_plan_lint::analysis::verdict::ProblemAssessment;
use swarm_plan_lint::analysis::vocabulary::VOCABULARY;
use swarm_plan_lint::analysis::{JudgmentScope, PlanRequest};
use swarm_plan_lint::behavior::stand_ins::StandIns;
use swarm_plan_lint::deploy_tools::command::SwarmSelection;
use swarm_plan_lint::rules::framework::diagnostic::Severity;
use swarm_plan_lint::rules::framework::finding::{Finding, FindingCause};
use swarm_plan_project::change::assess_problems::Scale;
use swarm_plan_project::change::compare::{compare_valid_parts, judge_rejected, judge_unchanged};
use swarm_plan_project::change::config_edit::LineDetail;
use swarm_plan_project::change::first_deploy;
use swarm_plan_project::change::gaps::{gaps, hashed_settings};
use swarm_plan_project::change::old_state::{OldStack, OldState};
use swarm_plan_project::change::reportable::{ChangeQuestion, ReportableChange, judge_for_report};
use swarm_plan_project::change::settings::WrittenStack;
use swarm_plan_project::deploy::rejected_files::RejectedFiles;
use swarm_plan_project::deploy::{DeployInputs, make_names_relative};

use crate::review::comparison::{
    Comparison, RejectedComparison, ReviewedComparison, WrittenVersions,
};
use crate::review::diff_review::{DiffReview, JudgedChange};
use crate::review::mask::mask_of;
use crate::review::order::{OrderSections, SafeDeployOrder, safe_order};
use crate::review::reported_finding::ReportedFinding;
use crate::review::stack_diagnostics::StackDiagnostics;
use crate::review::{connections, status_findings};

/// How a comparison is made.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct ComparisonOptions<'a> {
    /// `None` if no task is to be placed.
    pub simulation: Option<PlanRequest>,
    pub order: OrderSections,
    /// If a script is written, the options that reach the compared swarm from any shell.
    pub script_swarm: Option<&'a SwarmSelection>,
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

    pub(super) fn line_detail(self) -> LineDetail {
        match (self.shows_lines, self.show_secrets) {
            (false, _) => LineDetail::Counted,
            (true, false) => LineDetail::Masked,
            (true, true) => LineDetail::Unmasked,
        }
    }

    fn scale<'o>(self, inputs: &DeployInputs, old: &'o OldState) -> Scale<'o> {
        Scale::new(inputs, old, self.least(), self.excuses_outage)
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
        let ReportableChange { outcome, sources, hidden, .. } = change;
        let diff = change.diff();

        // The report prints old values too, so the secrets of both versions are masked. Each entry has no findings, and
        // only pairs the sources of one version with the secrets that are `hidden` in them.
        let mut secrets = vec![StackDiagnostics { hidden, ..StackDiagnostics::new(sources, &[]) }];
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
        let mut review = review(inputs, JudgedChange { new: change, old, options }, comparison);
        // An order is no use for a deploy that Docker rejects, and the editor shows none.
        if diff.succeeds() && !inputs.in_editor {
            review.order = safe_order(change, &review, options);
        }

        show(&ReviewedComparison { comparison, review: &review })
    })
}

/// Reviews a change for `diff` or the editor. The result has the findings with their weights in the verdict, the calls
/// between services, and the *gaps*, which could not be checked. Outside the editor, it also has the edits as they were
/// written. Its `order` stays empty.
fn review<'a>(
    inputs: &'a DeployInputs,
    change: JudgedChange<'a>,
    comparison: Comparison,
) -> DiffReview<'a> {
    let JudgedChange { new, old, options } = change;
    let ReportableChange { prepared, outcome, sources, hidden, .. } = new;
    let Comparison { diff, plan, .. } = comparison;
    let to_mask = (!options.show_secrets).then_some(hidden);

    let facts = outcome.report.change.clone().unwrap_or_default();
    let mut gaps = gaps(inputs, old, &prepared.stack, sources, diff, &facts, plan.is_some());
    // If the running values are known only as hashes, as in a snapshot, rules cannot read an old `PGDATA`, for example.
    if new.is_judged_on_hashes && diff.running.is_real_swarm() {
        let unchecked = hashed_settings(diff, &prepared.stack, prepared.calls(sources));
        gaps.add(GapKind::HashedValues, unchecked);
    }

    // Loading the files as they are written is only worth it if there are edits to show. The editor shows none.
    let written = if change.has_edits() && !inputs.in_editor {
        written_versions(&prepared.stack, sources, old)
    } else {
        WrittenVersions::default()
    };
    // The analysis knows a template's `{{ site.domain }}` as `${site_domain}`. `stand_ins` turns such names back, for
    // the placeholders of both versions.
    let old_marks = written.old.as_ref().map_or(&[][..], |it| &it.marks);
    let versions: Vec<&Sources> =
        std::iter::once(sources).chain(old.stack().map(|it| &it.sources)).collect();
    let stand_ins =
        StandIns::of_versions(&prepared.stack, diff.name, old_marks, &versions, &VOCABULARY);

    // Decide how much each finding counts in the verdict.
    let weighed = options.scale(inputs, old).weigh(outcome, diff);
    let findings =
        with_first_deploy_help(&weighed.findings, &first_deploy::new_services(diff, old, &facts));
    let findings: Vec<_> = findings.iter().map(|(finding, weight)| (finding, *weight)).collect();
    let has_relative_paths = !inputs.in_editor;
    let mut reported = status_findings::weighed(&findings, sources, to_mask, has_relative_paths);
    status_findings::restore_placeholders(&mut reported, &stand_ins, sources, to_mask);

    DiffReview {
        inputs,
        change: Some(change),
        status_findings: masked_for_both_versions(reported, comparison.hidden),
        unexplained: weighed.unexplained,
        stand_ins,
        gaps,
        written,
        connections: connections::describe(prepared, sources, to_mask, inputs, &[]),
        order: SafeDeployOrder::default(),
    }
}

/// Masks the secrets of all `versions`. A rule about changes may quote the old side, whose secrets its analysis does not know.
fn masked_for_both_versions(
    mut findings: Vec<ReportedFinding>,
    versions: Option<&[StackDiagnostics]>,
) -> Vec<ReportedFinding> {
    let mask = LazyCell::new(|| mask_of(versions));
    for finding in &mut findings {
        finding.mask_again(&mask);
    }
    findings
}

/// Returns copies of the `findings`. In those that are only about `new_services`, the help leaves out the advice that
/// protects running tasks and their data, because there are none yet.
fn with_first_deploy_help(
    findings: &[(&Finding, ProblemAssessment)],
    new_services: &BTreeSet<&str>,
) -> Vec<(Finding, ProblemAssessment)> {
    let copies = findings.iter().map(|&(finding, weight)| {
        let is_new = |service: &str| new_services.contains(service);
        let mut copy = finding.clone();
        // One finding can join those of several services. All of them must be new.
        if finding.service.as_deref().is_some_and(is_new)
            && finding.joined_services().all(|(_, it)| is_new(it))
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
    let is_misindented = outcome
        .report
        .findings
        .iter()
        .any(|it| matches!(it.cause(), Some(FindingCause::Indentation)));
    let written = if is_untouched || is_misindented {
        WrittenVersions::default()
    } else {
        written_versions(&refused.stack, &refused.sources, old)
    };
    let mut sources = refused.sources.clone();
    make_names_relative(&mut sources);

    // Findings name a template's `{{ site.domain }}` as `${site_domain}`, so turn such names back.
    let stand_ins = StandIns::of(&refused.stack, &inputs.name, &refused.sources, &VOCABULARY);
    let has_relative_paths = true;
    let mut findings =
        status_findings::weighed(&weighed.findings, &refused.sources, to_mask, has_relative_paths);
    status_findings::restore_placeholders(&mut findings, &stand_ins, &refused.sources, to_mask);

    // With `--show-secrets`, nothing is masked.
    let versions = to_mask.map(|_| &versions[..]);
    RejectedComparison {
        findings: masked_for_both_versions(findings, versions),
        stand_ins,
        mask: mask_of(versions),
        // The effects explain the edits, so they are left out along with them.
        effects: if written.new.is_some() {
            effects_if_accepted(inputs, old, describe_effects).unwrap_or_default()
        } else {
            Effects::default()
        },
        fixed_error: old.impact().and_then(|it| it.facts.deploy.fixed_error()),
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
        let review = &DiffReview { connections, ..DiffReview::without_change(inputs) };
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
            let mut review = DiffReview {
                status_findings: masked_for_both_versions(status_findings, comparison.hidden),
                unexplained: weighed.unexplained,
                ..DiffReview::without_change(inputs)
            };

            if with_calls {
                review.connections =
                    connections::describe(prepared, sources, hidden.as_ref(), inputs, &[]);
            }
            Some(show(&ReviewedComparison { comparison, review: &review }))
        },
    )
}
