//! The view of `diff` and of the editor's lenses: the outcome of a deploy that follows an earlier state.

use swarm_plan_core::hidden::Hidden;
use swarm_plan_core::source::Sources;
use swarm_plan_core::stack::Stack;

use crate::analysis::{Judgment, JudgmentScope, PlanRequest, PreparedDeploy, RulesToRun};
use crate::change::compare::{judge_after, judge_refused, judge_unchanged};
use crate::change::existing_failures::{ExistingOutage, has_only_old_failures};
use crate::change::not_checked::not_checked;
use crate::change::old_state::{OldStack, OldState};
use crate::deploy::refused::RejectedFiles;
use crate::deploy::{DeployInputs, digests, make_names_relative};
use crate::output::changes::DraftEdits;
use crate::output::views::order::{OrderSections, SafeDeployOrder};
use crate::output::views::{connections, outside_inputs, status_findings};
use crate::output::{
    Checked, Comparison, DiffReview, RejectionSummary, ReportedFinding, ReviewedComparison,
};
use crate::rules;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Finding;
use crate::rules::framework::rule::Stops;

/// How a comparison is made.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct ComparisonOptions {
    /// `None` if no task is to be placed.
    pub simulation: Option<PlanRequest>,
    pub order: OrderSections,
    pub show_secrets: bool,
    /// The lowest level at which an added finding fails the command.
    pub fail_on: Option<Severity>,
    /// Whether services that are already down and stay as they are do not fail the command.
    pub excuses_outage: bool,
}

/// Compares a deploy with an old state, and passes the result to `show`.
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
    let least = options.fail_on.map_or(Severity::Warning, |it| it.min(Severity::Warning));

    judge_after(inputs, None, old, scope, Some(least), |prepared, outcome, sources| {
        let diff =
            outcome.diff.as_ref().expect("Docker reads the files, and the old state is known");

        let hidden = inputs.secrets(sources, &prepared.stack);
        let mut secrets = vec![Checked { hidden: &hidden, ..Checked::new(sources, &[]) }];
        if let Some(old) = &old.stack {
            secrets.push(Checked { hidden: &old.hidden, ..Checked::new(&old.sources, &[]) });
        }
        let secrets = (!options.show_secrets).then_some(secrets.as_slice());

        let mut named = sources.clone();
        if !inputs.in_editor {
            make_names_relative(&mut named);
        }

        let comparison =
            Comparison { diff, plan: outcome.plan.as_ref(), sources: &named, hidden: secrets };
        let new = NewSide { inputs, prepared, outcome, sources, hidden: &hidden };
        let mut review = review(new, old, comparison, options);
        if diff.succeeds() && !inputs.in_editor {
            review.order = SafeDeployOrder::of(&comparison, &review, prepared, inputs, options);
        }

        show(&ReviewedComparison { comparison, review: &review })
    })
}

/// The judged deploy that a comparison leads to.
#[derive(Clone, Copy)]
struct NewSide<'a, 'p, 'j> {
    inputs: &'a DeployInputs,
    prepared: &'a PreparedDeploy<'p>,
    outcome: &'a Judgment<'j>,
    /// Its files, before their names are made relative.
    sources: &'a Sources,
    /// Its secrets.
    hidden: &'a Hidden,
}

/// Collects what is reported together with a comparison, except for the order of the updates.
fn review(
    new: NewSide,
    old: &OldState,
    comparison: Comparison,
    options: ComparisonOptions,
) -> DiffReview {
    let NewSide { inputs, prepared, outcome, sources, hidden } = new;
    let Comparison { diff, plan, sources: named, .. } = comparison;
    let is_masked = !options.show_secrets;
    let to_mask = is_masked.then_some(hidden);

    let old_variables = old.stack.as_ref().and_then(OldStack::environment);
    let change = outcome.report.change.clone().unwrap_or_default();
    let gaps = not_checked(inputs, old, &prepared.stack, sources, diff, &change, plan.is_some());

    let is_untouched = old.impact.as_ref().is_some_and(|it| !it.is_touched);
    let is_old_refused = old.stack.as_ref().is_some_and(|it| it.is_refused);
    let mut concerns = status_findings::describe(outcome, sources, to_mask, inputs);
    // After a refused version, each service only seems to start anew.
    concerns.retain(|it| !is_old_refused || it.is_new() || it.breaks);

    let is_swarm = diff.running.is_whole && old.stack.is_none();
    let outage = if options.excuses_outage && is_swarm {
        ExistingOutage::of(diff)
    } else {
        ExistingOutage::default()
    };

    DiffReview {
        order: SafeDeployOrder::default(),
        routes: if diff.succeeds() { change.routes.clone() } else { Vec::new() },
        swarm: inputs.deploy.swarm().cloned().unwrap_or_default(),
        label: Some(inputs.deploy.label()),
        qualifier: inputs.deploy.qualifier.clone(),
        variables: old_variables
            .map(|it| inputs.changed_variables(&prepared.stack, it))
            .unwrap_or_default(),
        concerns,
        connections: connections::describe(prepared, sources, to_mask, inputs, &[]),
        image_reasons: digests::reasons(prepared, &old.running),
        is_old_refused,

        draft_edits: draft_edits(old, prepared, named, hidden, is_masked),
        old_gaps: old.impact.as_ref().map(|it| it.old_gaps.clone()),
        is_untouched,
        has_only_old_failures: is_untouched || !is_swarm && has_only_old_failures(outcome),
        has_only_excused_outage: outage.is_only_failure(outcome),
        adds_too_much: options.fail_on.filter(|level| {
            outcome
                .report
                .findings
                .iter()
                .any(|it| it.is_new() && it.severity >= *level && !outage.explains(it))
        }),
        is_inventory_half_read: prepared.context.is_inventory_half_read && !diff.is_empty(),
        shares_files: prepared.stack.may_share_files(),
        is_name_guessed: prepared.stack.unknown.name && !diff.running.is_whole,
        asides: status_findings::asides(outcome, named),
        not_checked: gaps,
        external_objects: outside_inputs::external_objects(&prepared.stack, diff),
        image_variables: outside_inputs::image_variables(&prepared.stack, sources),
        defaults_in_use: outside_inputs::defaults_in_use(prepared),
        newly_pinned: status_findings::first_pins(outcome)
            .filter_map(|it| it.service.clone())
            .collect(),
        unshown_edits: change.unshown_edits.clone(),
        fixes_rejection: (is_old_refused
            || old.fixed_rejection.is_some()
            || change.fixes_rejection)
            && diff.succeeds()
            && !outcome.report.findings.iter().any(|it| it.is_new() && it.is_rejection()),
    }
}

/// Returns the edits of a stack whose old files Docker refuses.
fn draft_edits(
    old: &OldState,
    new: &PreparedDeploy,
    sources: &Sources,
    hidden: &Hidden,
    is_masked: bool,
) -> DraftEdits {
    let Some(old) = old.stack.as_ref().filter(|it| it.is_refused) else {
        return DraftEdits::default();
    };

    let stacks = [(&old.sources, &old.hidden), (sources, hidden)]
        .map(|(sources, hidden)| Checked { hidden, ..Checked::new(sources, &[]) });
    let hidden = is_masked.then_some(&stacks[..]);
    old.with_edits(new, |diff| {
        DraftEdits::of(
            Comparison { diff, plan: None, sources, hidden },
            outside_inputs::defaults_in_use(new),
        )
    })
}

/// Describes stack files that Docker refuses, after the revision `old`. `dockers_error` is the reason if no finding
/// gives one.
pub(crate) fn refusal(
    inputs: &DeployInputs,
    refused: RejectedFiles,
    old: &OldState,
    show_secrets: bool,
    dockers_error: impl FnOnce(RejectedFiles) -> String,
) -> RejectionSummary {
    let impact = old.impact.clone().unwrap_or_default();
    let mut outcome = Judgment::default();
    outcome.report.findings = impact.findings;

    let hidden = inputs.secrets(&refused.sources, &refused.stack);
    let mut named = refused.sources.clone();
    make_names_relative(&mut named);
    let edits = judge_refused(inputs, old, RulesToRun::Verdict, |prepared, findings| {
        outcome.report.findings.extend(findings);
        draft_edits(old, prepared, &named, &hidden, !show_secrets)
    });

    let mut findings = status_findings::describe(
        &outcome,
        &refused.sources,
        (!show_secrets).then_some(&hidden),
        inputs,
    );
    let first = take_first_mistake(&mut findings);
    let service = first.as_ref().and_then(|it| it.service.as_ref());
    // What the service of the mistake lacks can be below a misspelled key.
    findings
        .retain(|finding| finding.is_new() && !service.is_some_and(|it| is_lack_of(it, finding)));

    RejectionSummary {
        dockers_error: first.is_none().then(|| dockers_error(refused)),
        findings: first.into_iter().chain(findings).collect(),
        is_untouched: !impact.is_touched,
        draft_edits: edits.unwrap_or_default(),
    }
}

/// Removes and returns the first finding that stops the deploy, a new one if there is any.
fn take_first_mistake(findings: &mut Vec<ReportedFinding>) -> Option<ReportedFinding> {
    let stopping =
        findings.iter().enumerate().filter(|(_, it)| it.breaks && it.stops == Stops::Deploy);
    let (at, _) = stopping.min_by_key(|(_, it)| !it.is_new())?;
    Some(findings.remove(at))
}

/// Whether a finding says that this service lacks something.
fn is_lack_of(service: &str, finding: &ReportedFinding) -> bool {
    finding.service.as_deref() == Some(service)
        && rules::find(finding.rule).is_some_and(|it| rules::is_of_absence(it.rule))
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
            let has_concern = !outcome.concerns().is_empty();
            if has_concern && !is_brief {
                return None;
            }

            let is_masked = !options.show_secrets && (has_concern || with_calls);
            let hidden = is_masked.then(|| inputs.secrets(sources, &prepared.stack));
            let diff = outcome.diff.as_ref()?;
            let plan = outcome.plan.as_ref();
            // No value is shown, so there is nothing to mask.
            let comparison = Comparison { diff, plan, sources, hidden: Some(&[]) };

            let concerns = status_findings::describe(outcome, sources, hidden.as_ref(), inputs);
            let label = Some(inputs.deploy.label());
            let swarm = inputs.deploy.swarm().cloned().unwrap_or_default();
            let mut review = DiffReview {
                label,
                concerns,
                swarm,
                is_untouched: true,
                has_only_old_failures: true,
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
