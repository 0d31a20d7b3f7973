//! The verdict of `check --new`: what a change adds, what was there before, and what it repairs.

use swarm_plan_core::plural::count;

use crate::output::text::few;
use crate::output::{CheckView, Checked, Sign, counted};
use crate::rules::framework::diagnostic::{Diagnostic, Severity};
use crate::rules::{is_doubt, join_doubts};

/// The findings that a report about a change does not list.
#[derive(Clone, Debug, Default)]
pub(crate) struct Novelty {
    /// The levels of the errors and warnings that were there before.
    pub kept: Vec<Severity>,
    /// The stacks whose deploy fails without a new finding.
    pub failures: Vec<OldFailure>,
    /// The number of errors and warnings that are gone.
    pub repaired: usize,
    /// The messages and places of the harms that comments silence without naming them.
    pub unnamed_harms: Vec<String>,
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

/// Lists the labels of the stacks for which `is_named` holds. Returns `None` if there are none.
fn stack_names(
    report: CheckView,
    labels: &[&str],
    is_named: impl Fn(&str, &Checked) -> bool,
) -> Option<String> {
    let stacks = labels.iter().zip(report.stacks).filter(|(label, stack)| is_named(label, stack));
    let mut names: Vec<_> = stacks.map(|(label, _)| *label).collect();
    names.dedup();
    (!names.is_empty()).then(|| few(&names))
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
        let findings = report.stacks.iter().flat_map(|it| it.diagnostics);
        let levels = findings.filter(|it| !is_doubt(it.rule, it.severity)).map(|it| it.severity);
        let (added, mild): (Vec<_>, Vec<_>) = levels.partition(|it| is_listed(*it, report));
        let doubts = doubts(report);

        let sign = match added.iter().max() {
            Some(Severity::Error) => Sign::Fails,
            Some(_) => Sign::Risk,
            None if !self.failures.is_empty() => Sign::Risk,
            None if doubts.is_some() => Sign::Unknown,
            None => Sign::Works,
        };

        let mut parts = self.news(report, labels, &added, doubts);
        parts.extend(self.unnamed_harms.iter().map(|it| format!("a comment ignores that {it}")));
        if !mild.is_empty() {
            parts.push(format!("{} new info (--show info)", mild.len()));
        }
        if self.kept.len() > self.failures.len() {
            let verb = if self.kept.len() == 1 { "was" } else { "were" };
            let kept = listed(self.kept.iter().copied());
            parts.push(format!("{kept} {verb} there before (swarm-plan check)"));
        }
        if self.repaired > 0 {
            parts.push(format!("{} repaired", count(self.repaired, "finding")));
        }

        (sign, parts.join("; "))
    }

    /// Returns the clauses that explain the sign. `added` has the levels of the listed findings.
    fn news(
        &self,
        report: CheckView,
        labels: &[&str],
        added: &[Severity],
        doubts: Option<String>,
    ) -> Vec<String> {
        if !added.is_empty() {
            let stacks = stack_names(report, labels, |_, stack| {
                stack.diagnostics.iter().any(|it| is_listed(it.severity, report))
            });
            let text = format!(
                "the change adds {} to {}",
                listed(added.iter().copied()),
                stacks.unwrap_or_default()
            );
            return [text].into_iter().chain(self.failure()).chain(doubts).collect();
        }

        if let Some(failure) = self.failure() {
            return [format!("nothing new, but {failure}")].into_iter().chain(doubts).collect();
        }

        if let Some(doubts) = doubts {
            // A file that belongs to no stack has its path as its label.
            let stacks = stack_names(report, labels, |label, stack| {
                doubts_of(stack).any(|it| stack.sources.get(it.span.source).name != label)
            });
            return vec![stacks.map(|it| it + ": ").unwrap_or_default() + &doubts];
        }

        match stack_names(report, labels, |_, _| true) {
            Some(stacks) => vec![format!("nothing new in {stacks}")],
            None => vec!["the change touches no stack that can be checked".to_owned()],
        }
    }
}

fn is_listed(level: Severity, report: CheckView) -> bool {
    level >= report.least || report.show.info
}

fn doubts_of<'a>(stack: &Checked<'a>) -> impl Iterator<Item = &'a Diagnostic> {
    stack.diagnostics.iter().filter(|it| is_doubt(it.rule, it.severity))
}

/// Returns the sentence about the changed inputs that were not understood, if there are any.
fn doubts(report: CheckView) -> Option<String> {
    join_doubts(report.stacks.iter().flat_map(doubts_of).map(|it| it.message().to_string()))
}

/// Adds what was not understood to the verdict of a report that also lists the old findings.
pub(super) fn with_doubts(report: CheckView, sign: Sign, text: String) -> (Sign, String) {
    let Some(doubts) = doubts(report) else { return (sign, text) };
    let sign = if sign == Sign::Works { Sign::Unknown } else { sign };

    (sign, format!("{text}; {doubts}"))
}

/// Counts levels, as in `2 errors and 5 warnings`.
fn listed(levels: impl Iterator<Item = Severity>) -> String {
    let text = counted(levels);
    text.rsplit_once(", ").map_or_else(|| text.clone(), |(most, last)| format!("{most} and {last}"))
}
