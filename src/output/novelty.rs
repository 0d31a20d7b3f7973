//! The verdict of `check --new`: what a change adds, what was there before, and what it repairs.

use swarm_plan_core::plural::count;

use crate::output::text::few;
use crate::output::{CheckView, Checked, Sign, counted};
use crate::rules::framework::diagnostic::Severity;

/// The findings that a report about a change does not list.
#[derive(Clone, Debug, Default)]
pub(crate) struct Novelty {
    /// The levels of the errors and warnings that were there before.
    pub kept: Vec<Severity>,
    /// The stacks whose deploy fails without a new finding.
    pub failures: Vec<OldFailure>,
    /// The number of errors and warnings that are gone.
    pub repaired: usize,
}

/// The reason why the deploy of a stack fails.
#[derive(Clone, Debug)]
pub(crate) struct OldFailure {
    pub stack: String,
    /// Whether Docker refuses the deploy.
    pub is_refusal: bool,
    /// The place and the rule of the first error; `None` if only the simulation shows the failure.
    pub finding: Option<String>,
}

impl Novelty {
    /// Describes the worst of the failures.
    fn failure(&self) -> Option<String> {
        let worst = self.failures.iter().min_by_key(|it| (!it.is_refusal, it.finding.is_none()))?;
        let alike = self.failures.iter().filter(|it| it.is_refusal == worst.is_refusal);
        let stacks = few(&alike.map(|it| &it.stack).collect::<Vec<_>>());
        Some(match &worst.finding {
            Some(finding) if worst.is_refusal => {
                format!("Docker still refuses {stacks}: {finding}")
            }
            Some(finding) => format!("the deploy of {stacks} still fails: {finding}"),
            None => format!("the deploy of {stacks} would fail (swarm-plan diff HEAD)"),
        })
    }

    /// Returns the sign and the last sentence of a report that lists only the added findings.
    pub(super) fn verdict(&self, report: CheckView, labels: &[&str]) -> (Sign, String) {
        let levels = || report.stacks.iter().flat_map(|it| it.diagnostics).map(|it| it.severity);
        let added = || levels().filter(|it| *it >= report.least || report.show.info);
        let is_named = |stack: &Checked| {
            added().next().is_none()
                || stack
                    .diagnostics
                    .iter()
                    .any(|it| it.severity >= report.least || report.show.info)
        };
        let stacks = labels.iter().zip(report.stacks).filter(|it| is_named(it.1));
        let mut names: Vec<_> = stacks.map(|it| *it.0).collect();
        names.dedup();
        let mut parts = match (added().max(), self.failure()) {
            (Some(_), failure) => {
                let text = format!("the change adds {} to {}", listed(added()), few(&names));
                [text].into_iter().chain(failure).collect()
            }
            (None, Some(failure)) => vec![format!("nothing new, but {failure}")],
            (None, None) if names.is_empty() => {
                vec!["the change touches no stack that can be checked".to_owned()]
            }
            (None, None) => vec![format!("nothing new in {}", few(&names))],
        };
        let mild = levels().count() - added().count();
        parts.extend((mild > 0).then(|| format!("{mild} new info (--show info)")));
        if self.kept.len() > self.failures.len() {
            let verb = if self.kept.len() == 1 { "was" } else { "were" };
            parts.push(format!(
                "{} {verb} there before (swarm-plan check)",
                listed(self.kept.iter().copied())
            ));
        }
        parts.extend(
            (self.repaired > 0).then(|| format!("{} repaired", count(self.repaired, "finding"))),
        );
        let sign = match added().max() {
            Some(Severity::Error) => Sign::Fails,
            None if self.failures.is_empty() => Sign::Works,
            _ => Sign::Risk,
        };
        (sign, parts.join("; "))
    }
}

/// Counts levels, as in `2 errors and 5 warnings`.
fn listed(levels: impl Iterator<Item = Severity>) -> String {
    let text = counted(levels);
    text.rsplit_once(", ").map_or_else(|| text.clone(), |(most, last)| format!("{most} and {last}"))
}
