//! Describes the findings that keep a deploy from getting `✓`.

use indexmap::IndexSet;
use swarm_plan_core::hidden::Redactions;
use swarm_plan_core::source::Sources;
use swarm_plan_lint::analysis::DeployAnalysis;
use swarm_plan_lint::analysis::outcome::{StatusFinding, doubted_service};
use swarm_plan_lint::analysis::verdict::ProblemAssessment;
use swarm_plan_lint::behavior::stand_ins::StandIns;
use swarm_plan_lint::masking::mask::Mask;
use swarm_plan_lint::rules::framework::finding::Finding;
use swarm_plan_project::change::LooseFinding;
use swarm_plan_project::change::assess_problems::weigh_alone;
use swarm_plan_project::deploy::judged_swarm::RejectedStack;
use swarm_plan_project::deploy::{DeployInputs, make_names_relative};

use crate::review::finding_names::OwnNames;
use crate::review::location::{FindingLocation, place};
use crate::review::mask;
use crate::review::mask::{mask_of, mask_of_findings};
use crate::review::outline::Outlines;
use crate::review::reported_finding::ReportedFinding;
use crate::review::stack_diagnostics::StackDiagnostics;

/// Describes the status findings of an outcome for a report. The `hidden` secrets are masked.
pub(super) fn describe(
    outcome: &DeployAnalysis,
    sources: &Sources,
    hidden: Option<&Redactions>,
    inputs: &DeployInputs,
) -> Vec<ReportedFinding> {
    shown(&outcome.status_findings(), sources, hidden, !inputs.in_editor)
}

/// Describes the errors of a stack that Docker refuses, the worst first.
pub(crate) fn of_rejected(rejected: &RejectedStack, show_secrets: bool) -> Vec<ReportedFinding> {
    let RejectedStack { inputs, refused, errors } = rejected;
    let hidden = (!show_secrets).then(|| inputs.secrets(&refused.sources, &refused.stack));

    let mut outcome = DeployAnalysis::default();
    outcome.report.findings.clone_from(errors);
    describe(&outcome, &refused.sources, hidden.as_ref(), inputs)
}

/// Returns a sentence for each impact that a comment silences without naming it. Secrets are not masked yet.
pub(super) fn asides(outcome: &DeployAnalysis, sources: &Sources) -> Vec<String> {
    let silenced = outcome.report.unnamed_impacts.iter();
    silenced.map(|it| format!("Ignored by a comment: {}.", located(it, sources))).collect()
}

/// Describes the findings of a change that belong to no stack. They quote no secret.
pub(crate) fn of_loose(loose: &LooseFinding) -> Vec<ReportedFinding> {
    let findings: Vec<_> = loose.report.findings.iter().map(|it| (it, weigh_alone(it))).collect();
    let described = weighed(&findings, &loose.report.sources, None, false).into_iter();
    // A removed stack has no line for a comment.
    described.map(|it| ReportedFinding { accepted_by: None, ..it }).collect()
}

/// Returns the message of a finding, followed by its file and line.
pub(crate) fn located(finding: &Finding, sources: &Sources) -> String {
    let (line, _) = place(sources, finding.span, finding.span.start());
    format!("{} ({}:{line})", finding.message(), sources.get(finding.span.source).name)
}

/// Describes findings. If it `is_relative`, their paths start at the working directory.
pub(super) fn shown(
    status_findings: &[StatusFinding],
    sources: &Sources,
    hidden: Option<&Redactions>,
    is_relative: bool,
) -> Vec<ReportedFinding> {
    let findings: Vec<_> = status_findings.iter().map(|it| (it.finding, it.weight())).collect();
    weighed(&findings, sources, hidden, is_relative)
}

/// Converts findings with their weights to a form that can be printed without the sources.
///
/// The secrets in `hidden` are masked. With `is_relative`, file names become relative paths.
pub(super) fn weighed(
    status_findings: &[(&Finding, ProblemAssessment)],
    sources: &Sources,
    hidden: Option<&Redactions>,
    is_relative: bool,
) -> Vec<ReportedFinding> {
    if status_findings.is_empty() {
        return Vec::new();
    }

    let mask = hidden.and_then(|hidden| {
        mask_of_findings(&StackDiagnostics { hidden, ..StackDiagnostics::new(sources, &[]) })
    });

    let mut sources = sources.clone();
    if is_relative {
        make_names_relative(&mut sources);
    }

    let stack = StackDiagnostics::new(&sources, &[]);
    let stack = StackDiagnostics { hidden: hidden.unwrap_or(stack.hidden), ..stack };
    let mut outlines = Outlines::of(&stack);
    let described = status_findings.iter().map(|&(original, weight)| {
        to_reported_finding(original, weight, mask.as_ref(), outlines.keys(original.span), &stack)
    });
    described.collect()
}

/// Rewrites the texts of some findings to show placeholders as the stack file has them. The analysis knows a template's
/// `{{ site.domain }}` by the stand-in `${site_domain}`, which the user would not recognize.
///
/// The restored text comes from the file, so the `hidden` secrets are masked again. `None` stands for `--show-secrets`.
pub(super) fn restore_placeholders(
    findings: &mut [ReportedFinding],
    stand_ins: &StandIns,
    sources: &Sources,
    hidden: Option<&Redactions>,
) {
    if stand_ins.is_empty() || findings.is_empty() {
        return;
    }
    let versions =
        hidden.map(|hidden| [StackDiagnostics { hidden, ..StackDiagnostics::new(sources, &[]) }]);
    let mask = mask_of(versions.as_ref().map(|it| &it[..]));
    for reported in findings {
        for text in reported.finding.printed_texts_mut().chain(&mut reported.names.subject) {
            stand_ins.restore(text);
            *text = mask.message(text);
        }
    }
}

/// Builds the printable form of one finding, which no longer needs the sources of its `stack`.
///
/// Its texts pass through the `mask`. The values by which it is looked up in a plan or matched
/// with its copies in other stacks come from the `original`, because masking can change them. `keys` is its YAML path,
/// and `weight` says how it counts in the verdict.
fn to_reported_finding(
    original: &Finding,
    weight: ProblemAssessment,
    mask: Option<&Mask>,
    keys: Vec<String>,
    stack: &StackDiagnostics,
) -> ReportedFinding {
    let sources = stack.sources;
    let mut finding = original.clone();
    if let Some(mask) = mask {
        finding.mask(mask);
    }

    let FindingLocation { path, line, column } = FindingLocation::of(sources, finding.span);
    let mut names = OwnNames::of(finding.service.as_deref(), original, finding.span, stack);
    names.keys = keys;
    let joined = original.joined_services().map(|(_, it)| mask::masked(stack, it));
    let services: IndexSet<_> = finding.service.iter().cloned().chain(joined).collect();
    ReportedFinding {
        accepted_by: finding.intentional_name(),
        services: Vec::from_iter(services),
        finding,
        path,
        line,
        column,
        names,
        fails_deploy: weight.effect().is_certain_failure(),
        weight,
        copies: original.copies(sources),
        doubted_service: doubted_service(original).map(str::to_owned),
    }
}
