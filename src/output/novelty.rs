//! The verdict of `check --new`: what a change adds, what was there before, and what it repairs.

use swarm_plan_core::plural::count;

use crate::analysis::not_checked::NotChecked;
use crate::output::text::few;
use crate::output::{CheckView, Checked, Sign, counted};
use crate::rules::framework::diagnostic::Severity;

/// The findings that a report about a change does not list.
#[derive(Clone, Debug, Default)]
pub(crate) struct Novelty {
    /// The levels of the errors and warnings that were there before.
    pub kept: Vec<Severity>,
    /// For each stack that Docker refused before and still does, the first reason.
    pub refusals: Vec<Refusal>,
    /// The number of errors and warnings that are gone.
    pub repaired: usize,
}

/// An error that makes Docker refuse a stack.
#[derive(Clone, Debug)]
pub(crate) struct Refusal {
    pub stack: String,
    /// The file and the line.
    pub place: String,
    pub rule: &'static str,
}

impl Novelty {
    /// Returns the sign and the last sentence of a report that lists only the added findings.
    pub(super) fn verdict(
        &self,
        report: CheckView,
        labels: &[&str],
        gaps: &NotChecked,
    ) -> (Sign, String) {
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
        let refused: Vec<_> = self.refusals.iter().map(|it| it.stack.as_str()).collect();
        let refusal = self
            .refusals
            .first()
            .map(|it| format!("Docker still refuses {}: {} {}", few(&refused), it.place, it.rule));
        let mut parts = match (added().max(), refusal) {
            (Some(_), refusal) => {
                let text = format!("the change adds {} to {}", listed(added()), few(&names));
                [text].into_iter().chain(refusal).collect()
            }
            (None, Some(refusal)) => vec![format!("nothing new, but {refusal}")],
            (None, None) if names.is_empty() => {
                vec!["the change touches no stack that can be checked".to_owned()]
            }
            (None, None) => vec![format!("nothing new in {}", few(&names))],
        };
        if gaps.has_incomplete_commit() {
            parts.push("the commit is incomplete".to_owned());
        }
        let mild = levels().count() - added().count();
        parts.extend((mild > 0).then(|| format!("{mild} new info (--show info)")));
        if self.kept.len() > self.refusals.len() {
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
            None if self.refusals.is_empty() && !gaps.has_incomplete_commit() => Sign::Works,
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
