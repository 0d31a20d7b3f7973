//! Describes the findings that keep a deploy from getting a tick.

use swarm_plan_core::hidden::Hidden;
use swarm_plan_core::source::Sources;

use crate::analysis::Judgment;
use crate::analysis::outcome::{DeployStatus, StatusFinding, doubted_service};
use crate::analysis::verdict::{Blame, Weight};
use crate::deploy::chosen::RejectedStack;
use crate::deploy::{DeployInputs, make_names_relative};
use crate::output::finding::FindingLocation;
use crate::output::{self, Checked, ReportedFinding, without_secrets};
use crate::rules;
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::Diagnostic;
use crate::rules::framework::finding::{Finding, NoteRole};

/// Describes the concerns of an outcome for a report. The `hidden` secrets are masked.
pub(super) fn describe(
    outcome: &Judgment,
    sources: &Sources,
    hidden: Option<&Hidden>,
    inputs: &DeployInputs,
) -> Vec<ReportedFinding> {
    shown(&outcome.concerns(), sources, hidden, !inputs.in_editor)
}

/// Describes the errors of a stack that Docker refuses, the worst first.
pub(crate) fn of_rejected(rejected: &RejectedStack, show_secrets: bool) -> Vec<ReportedFinding> {
    let RejectedStack { inputs, refused, errors } = rejected;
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
) -> Vec<ReportedFinding> {
    let mut outcome = Judgment::default();
    outcome.report.findings = findings;
    shown(&outcome.concerns(), sources, None, false)
}

/// Describes concerns. If it `is_relative`, their paths start at the working directory.
pub(super) fn shown(
    concerns: &[StatusFinding],
    sources: &Sources,
    hidden: Option<&Hidden>,
    is_relative: bool,
) -> Vec<ReportedFinding> {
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

/// Describes a concern with the texts of its `masked` diagnostic.
fn describe_one(
    concern: &StatusFinding,
    mut masked: Diagnostic,
    sources: &Sources,
) -> ReportedFinding {
    let original = concern.finding;
    let mut finding = original.clone();
    finding.docker_notes.clear();
    for (index, note) in std::mem::take(&mut masked.notes).into_iter().enumerate() {
        match original.note_role(index) {
            NoteRole::Background => {}
            NoteRole::Essential => masked.notes.push(note),
            NoteRole::DockerError => finding.docker_notes.push(note),
        }
    }
    finding.diagnostic = masked;

    let FindingLocation { path, line, column } = FindingLocation::of(sources, finding.span);
    ReportedFinding {
        finding,
        path,
        line,
        column,
        breaks: concern.sign == DeployStatus::Fails,
        weight: Weight::in_deploy(original, concern.sign, Blame::Change),
        copies: original.copies(sources),
        doubted_service: doubted_service(original).map(str::to_owned),
        accepted_by: original.intentional_name(),
    }
}
