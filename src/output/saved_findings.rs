//! Today's findings as a JSON report would save them, for matching them with a baseline that has no subjects.

use std::path::Path;

use swarm_plan_lint::analysis::verdict::Verdict;
use swarm_plan_project::deploy::full_path;
use swarm_plan_project::deploy::report::{SavedFinding, StackReport};

use crate::output::{CheckOptions, CheckReport, ReportedStack};
use crate::review::location::place;
use crate::review::stable_hash::conflict_fingerprint;
use crate::review::stack_diagnostics::StackDiagnostics;

/// Converts the findings of `stacks` to the form in which a JSON report saves them, so that a baseline can be matched
/// with them. The paths in the fingerprints are relative to `folder`.
///
/// A *copy* is a finding that another stack has too, and that is listed there. Copies are left out.
pub(crate) fn in_saved_form(stacks: &[StackReport], folder: &Path) -> Vec<SavedFinding> {
    // Copies get no fingerprint, but they count when the equal findings of their stack are numbered.
    let parts: Vec<(Vec<_>, Vec<_>)> = stacks
        .iter()
        .map(|stack| stack.findings.iter().cloned().partition(|it| it.stage.listing.is_copy))
        .collect();
    let views = stacks.iter().zip(&parts).map(|(stack, (copies, listed))| StackDiagnostics {
        hidden: stack.hidden(),
        silenced: &stack.silenced,
        unshown: copies,
        ..StackDiagnostics::new(&stack.sources, listed)
    });
    // Build the report that `check` would, so that the fingerprints are the same.
    let reported = views.map(ReportedStack::of_findings).collect();
    let options = CheckOptions { folder, ..CheckOptions::default() };
    let prints = CheckReport::new(reported, Verdict::default(), options).fingerprints();

    let mut saved_findings = Vec::new();
    for ((stack, (_, listed)), prints) in stacks.iter().zip(&parts).zip(prints) {
        // Both lists in `prints` have one item for each listed finding, in the same order.
        let names = prints.diagnostics.into_iter().zip(prints.keys);
        for (finding, (fingerprint, key)) in listed.iter().zip(names) {
            let mut saved = SavedFinding {
                rule: finding.rule.to_owned(),
                path: full_path(Path::new(stack.file_of(finding.span))).display().to_string(),
                service: finding.service.clone(),
                fingerprint,
                key: Some(key),
                conflict: conflict_fingerprint(finding),
                ..SavedFinding::default()
            };
            let start = &mut saved.range.start;
            (start.line, start.column) = place(&stack.sources, finding.span, finding.span.start());
            saved_findings.push(saved);
        }
    }
    saved_findings
}
