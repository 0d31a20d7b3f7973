//! Sentences that count findings.

use swarm_plan_core::plural::format_count;
use swarm_plan_lint::rules::framework::diagnostic::Severity;

use crate::review::text::join_with_and;

/// Counts findings, as in `2 errors and 5 warnings`. Returns an empty string if there are none.
pub(in crate::output) fn finding_counts(severities: impl Iterator<Item = Severity>) -> String {
    counts_with("", severities)
}

/// Says how to see the findings that existed before a change.
pub(in crate::output) fn existing_findings(severities: impl Iterator<Item = Severity>) -> String {
    format!("Run `swarm-plan check` to see {}.", counts_with("existing ", severities))
}

fn counts_with(adjective: &str, severities: impl Iterator<Item = Severity>) -> String {
    let severities: Vec<_> = severities.collect();
    let counts = Severity::ALL.into_iter().rev().filter_map(|severity| {
        let number = severities.iter().filter(|it| **it == severity).count();
        let noun = if severity == Severity::Info { "info-level finding" } else { severity.word() };
        (number > 0).then(|| format_count(number, &format!("{adjective}{noun}")))
    });
    join_with_and(&counts.collect::<Vec<_>>())
}
