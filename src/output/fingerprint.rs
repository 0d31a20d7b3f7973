//! Fingerprints that identify a finding even if its line or message changes. They are computed from
//! its rule, file, service and enclosing keys.

use rustc_hash::FxHashMap;
use swarm_plan_lint::rules;
use swarm_plan_lint::rules::framework::finding::Finding;

use crate::output::CheckReport;
use crate::review::outline::Outlines;
use crate::review::stable_hash::Hash;
use crate::review::stack_diagnostics::StackDiagnostics;

/// The fingerprints of one stack's findings.
#[derive(Debug, Default)]
pub struct Prints {
    /// The fingerprints of the reported findings, in the same order.
    pub diagnostics: Vec<String>,
    /// The fingerprints of the findings that comments suppress, in the same order.
    pub silenced: Vec<String>,
    /// The key path of each reported finding, such as `services.web.environment.TOKEN`.
    pub keys: Vec<String>,
}

impl CheckReport<'_> {
    /// Returns the fingerprints of each stack.
    pub(crate) fn fingerprints(&self) -> Vec<Prints> {
        let mut counts = FxHashMap::default();
        self.masked_stacks().iter().map(|stack| of_stack(self, stack, &mut counts)).collect()
    }
}

/// Computes the fingerprints of one stack. `counts` has the number of earlier findings with each hash.
///
/// A fingerprint lets a CI system recognize a finding in a later run. It hashes the rule, the file, and either the
/// cause or the service and key. It has no line number, so it survives edits above the finding.
fn of_stack(
    report: &CheckReport,
    stack: &StackDiagnostics,
    counts: &mut FxHashMap<u128, u64>,
) -> Prints {
    let mut outlines = Outlines::of(stack);
    let keys = stack.diagnostics.iter().map(|it| outlines.entry(it.span)).collect();
    let mut prints = Prints {
        diagnostics: vec![String::new(); stack.diagnostics.len()],
        silenced: vec![String::new(); stack.silenced.len()],
        keys,
    };

    // Equal findings are numbered. Count the suppressed ones too, so that suppressing the first
    // does not change the fingerprint of the second.
    let silenced = stack.silenced.iter().map(|it| &it.finding);
    let findings = stack.diagnostics.iter().chain(silenced).chain(stack.unshown);
    let mut in_file_order: Vec<(usize, &Finding)> = findings.enumerate().collect();
    in_file_order.sort_by_key(|(_, finding)| finding.span);

    for (index, finding) in in_file_order {
        let mut hash = Hash::new();
        hash.add(finding.rule);
        hash.add(&report.path(stack, finding.span));
        if let Some(cause) = cause(stack, finding) {
            hash.add(cause);
        } else {
            hash.add(finding.service.as_deref().unwrap_or_default());
            // Only the keys of the reported findings have been looked up.
            match prints.keys.get(index) {
                Some(key) => hash.add(key),
                None => hash.add(&outlines.entry(finding.span)),
            }
        }

        let count = counts.entry(hash.value).or_default();
        hash.add(&count.to_string());
        *count += 1;

        // The index runs through the reported findings and on through the silenced ones. The rest get no fingerprint.
        if let Some(print) = prints.diagnostics.iter_mut().chain(&mut prints.silenced).nth(index) {
            *print = format!("{:032x}", hash.value);
        }
    }
    prints
}

/// For rules that report one cause once for several locations, returns the source text that
/// identifies the cause, such as the name of a missing file.
fn cause<'a>(stack: &StackDiagnostics<'a>, finding: &Finding) -> Option<&'a str> {
    if !rules::ONE_CAUSE.contains(&finding.rule) || stack.is_hidden(finding.span) {
        return None;
    }
    stack.sources.get(finding.span.source).text.get(finding.span.range())
}
