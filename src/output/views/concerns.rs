//! Describes the findings that keep a deploy from getting a tick.

use swarm_plan_core::hidden::Hidden;
use swarm_plan_core::source::Sources;

use crate::analysis::Judgment;
use crate::analysis::outcome::{Concern, DeploySign};
use crate::deploy::chosen::Rejected;
use crate::deploy::{Inputs, make_names_relative};
use crate::output::{self, Checked, ShownConcern, without_secrets};
use crate::rules;
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::{DOCKER_ERROR, Diagnostic};
use crate::rules::framework::finding::{Finding, Origin};
use crate::rules::framework::rule::Check;

/// Describes the concerns of an outcome for a report. The `hidden` secrets are masked.
pub(super) fn describe(
    outcome: &Judgment,
    sources: &Sources,
    hidden: Option<&Hidden>,
    inputs: &Inputs,
) -> Vec<ShownConcern> {
    shown(&outcome.concerns(), sources, hidden, !inputs.in_editor)
}

/// Describes the errors of a stack that Docker refuses, the worst first.
pub(crate) fn of_rejected(rejected: &Rejected, show_secrets: bool) -> Vec<ShownConcern> {
    let Rejected { inputs, refused, errors } = rejected;
    let hidden = (!show_secrets).then(|| inputs.secrets(&refused.sources, &refused.stack));

    let mut outcome = Judgment::default();
    outcome.report.findings.clone_from(errors);
    describe(&outcome, &refused.sources, hidden.as_ref(), inputs)
}

/// Returns a sentence for each harm that leaves the sign alone: one that a comment silences without naming it, and data
/// that a first pin might leave behind. The compared commit comes first, unless it is the base. Secrets are not
/// masked yet.
pub(super) fn asides(outcome: &Judgment, sources: &Sources) -> Vec<String> {
    let report = &outcome.report;
    let silenced = report
        .unnamed_harms
        .iter()
        .map(|it| format!("Ignored by a comment: {}.", located(it, sources)));
    let pins = first_pins(outcome);
    let base = report.change.iter().filter_map(|it| it.base_note.clone());
    base.chain(silenced)
        .chain(pins.map(|it| format!("Note that {}.", located(it, sources))))
        .collect()
}

/// Returns the findings about services that get their first node constraint, while their data is on an unknown node.
pub(super) fn first_pins<'a>(outcome: &'a Judgment) -> impl Iterator<Item = &'a Finding> {
    outcome.report.findings.iter().filter(|finding| {
        finding.rule == rules::id::DATA_LEFT_BEHIND
            && finding.assumptions.contains(&Assumption::Possible)
            && !finding.is_concern()
    })
}

/// Returns the message of a finding, followed by its file and line.
pub(crate) fn located(finding: &Diagnostic, sources: &Sources) -> String {
    let (line, _) = output::place(sources, finding.span, finding.span.start());
    format!("{} ({}:{line})", finding.message(), sources.get(finding.span.source).name)
}

/// Describes findings that come without a diff. Their secrets are not masked.
pub(in crate::output) fn of_findings(
    findings: Vec<Finding>,
    sources: &Sources,
) -> Vec<ShownConcern> {
    let mut outcome = Judgment::default();
    outcome.report.findings = findings;
    shown(&outcome.concerns(), sources, None, false)
}

/// Describes concerns. If it `is_relative`, their paths start at the working directory.
pub(super) fn shown(
    concerns: &[Concern],
    sources: &Sources,
    hidden: Option<&Hidden>,
    is_relative: bool,
) -> Vec<ShownConcern> {
    if concerns.is_empty() {
        return Vec::new();
    }

    let mut findings: Vec<Diagnostic> =
        concerns.iter().map(|it| it.finding.diagnostic.clone()).collect();
    if let Some(hidden) = hidden {
        findings = without_secrets(&Checked { hidden, ..Checked::new(sources, &findings) });
    }

    let mut sources = sources.clone();
    if is_relative {
        make_names_relative(&mut sources);
    }

    concerns
        .iter()
        .zip(findings)
        .map(|(concern, finding)| describe_one(concern, finding, &sources))
        .collect()
}

/// Describes a concern with the texts of `finding`, which is its diagnostic after masking.
fn describe_one(concern: &Concern, finding: Diagnostic, sources: &Sources) -> ShownConcern {
    let span = finding.span;
    let (line, column) = output::place(sources, span, span.start());

    let mut docker_error = None;
    let mut caveats = Vec::new();
    for note in concern.finding.essential_notes().map(|it| &finding.notes[it]) {
        match note.strip_prefix(DOCKER_ERROR) {
            Some(error) => docker_error = Some(error.to_owned()),
            None => caveats.push(note.clone()),
        }
    }

    ShownConcern {
        rule: finding.rule,
        severity: finding.severity,
        message: finding.message().to_string(),
        help: finding.advice().map(ToString::to_string),
        path: sources.get(span.source).name.clone(),
        line,
        column,
        breaks: concern.sign == DeploySign::Fails,
        is_new: concern.finding.is_new(),
        is_rejection: concern.finding.is_rejection(),
        caveats,
        docker_error,
        doubt: concern.finding.doubt.clone(),
        named_services: concern.finding.named_services.clone(),
        identities: concern.finding.identities.clone(),
        doubted_service: crate::analysis::outcome::doubted_service(concern.finding)
            .map(str::to_owned),
        stops: concern.finding.stops,
        copies: concern.finding.copies(sources),
        is_other_side: concern.finding.origin == Origin::OtherSide,
        is_in_diff: rules::traits(finding.rule).is_in_diff
            || rules::is_refusal(finding.rule, finding.severity),
        removed_service: concern.finding.removed_service.clone(),
        harm: concern.finding.harm(),
        effects: concern.finding.effects.clone(),
        outages: concern.finding.outages.clone(),
        accepted_by: concern.finding.can_be_planned().then(|| concern.finding.name_in_comment()),
        is_of_placement: is_of_placement(&finding),
        service: finding.service,
    }
}

/// Whether a finding is about a problem that a plan explains.
fn is_of_placement(finding: &Diagnostic) -> bool {
    rules::traits(finding.rule).is_in_plan
        || rules::has_check(finding.rule, |it| {
            matches!(it, Check::Cluster(_) | Check::Placement(_))
        }) && !rules::has_check(finding.rule, |it| matches!(it, Check::Change(_)))
}
