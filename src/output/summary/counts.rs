//! Sentences that count findings and changed services.

use swarm_plan_core::plural::count;

use crate::output::text::listed;
use crate::rules::framework::diagnostic::Severity;

/// The numbers of services by what a deploy will do to them, and the severities of the findings.
#[derive(Clone, Debug, Default)]
pub(in crate::output) struct ChangeTotals {
    pub create: usize,
    pub restart: usize,
    pub update: usize,
    pub remove: usize,
    pub orphaned: usize,
    pub findings: Vec<Severity>,
}

impl ChangeTotals {
    /// Returns a line about the services and one about the findings, unless there are none to count.
    pub(in crate::output) fn lines(&self) -> Vec<String> {
        let services = [
            (self.create, "to create"),
            (self.restart, "to restart"),
            (self.update, "to update without a restart"),
            (self.remove, "to remove"),
            (self.orphaned, "orphaned"),
        ];
        let services = services.iter().filter(|(number, _)| *number > 0);
        let services: Vec<_> = services.map(|(number, what)| format!("{number} {what}")).collect();

        let mut lines = Vec::new();
        if !services.is_empty() {
            lines.push(format!("Services: {}.", services.join(", ")));
        }
        if !self.findings.is_empty() {
            lines.push(format!("Found {}.", finding_counts(self.findings.iter().copied())));
        }
        lines
    }
}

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
        (number > 0).then(|| count(number, &format!("{adjective}{noun}")))
    });
    listed(&counts.collect::<Vec<_>>())
}
