//! The verdict of `check --new`: what a change adds, what already existed, and what it fixes.

use swarm_plan_core::plural::count;

use crate::output::mark::ranked;
use crate::output::summary::{existing_findings, finding_counts, is_listed};
use crate::output::text::few;
use crate::output::{CheckExtras, CheckView, Checked, masked};
use crate::rules::framework::diagnostic::{Diagnostic, Severity};
use crate::rules::{is_doubt, join_doubts};

/// The findings that a report about a change does not list.
#[derive(Clone, Debug, Default)]
pub(crate) struct ChangeOmissions {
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

impl ChangeOmissions {
    /// Describes the worst of the failures.
    fn failure(&self) -> Option<String> {
        let worst = self.failures.iter().min_by_key(|it| (!it.is_refusal, it.finding.is_none()))?;
        let alike = self.failures.iter().filter(|it| it.is_refusal == worst.is_refusal);
        let stacks = few(&alike.map(|it| &it.stack).collect::<Vec<_>>());
        Some(match &worst.finding {
            Some(finding) if worst.is_refusal => {
                format!("Docker still rejects {stacks} because of the error at {finding}")
            }
            Some(finding) => {
                format!("the deploy of {stacks} will still fail because of the error at {finding}")
            }
            None => format!("the deploy of {stacks} will fail (see `swarm-plan diff HEAD`)"),
        })
    }

    /// Summarizes a report that lists only the added findings.
    pub(super) fn summary(&self, report: CheckView, extras: CheckExtras) -> (String, Vec<String>) {
        let labels = extras.labels;
        let mut failure = self.failure();
        let mut doubts = doubts(report, Some(extras));

        // The most serious fact is the verdict, and the others follow it.
        let verdict = if let Some(added) = added_findings(report, labels) {
            added
        } else if let Some(failure) = failure.take() {
            format!("no new problems, but {failure}")
        } else if let Some(doubts) = doubts.take() {
            // A file that belongs to no stack has its path as its label.
            let stacks = stack_names(report, labels, |label, stack| {
                doubts_of(stack).any(|it| stack.sources.get(it.span.source).name != label)
            });
            stacks.map(|it| it + ": ").unwrap_or_default() + &doubts
        } else if let Some(stacks) = stack_names(report, labels, |_, _| true) {
            format!("no new problems in {stacks}")
        } else {
            "this change affects no stack that can be checked".to_owned()
        };

        let mut details: Vec<_> =
            failure.iter().chain(&doubts).map(|it| format!("Also, {it}.")).collect();
        details.extend(self.unnamed_harms.iter().map(|it| format!("Ignored by a comment: {it}.")));
        if self.repaired > 0 {
            details.push(format!("This change fixes {}.", count(self.repaired, "problem")));
        }
        if self.kept.len() > self.failures.len() {
            details.push(existing_findings(self.kept.iter().copied()));
        }
        (verdict, details)
    }
}

/// Returns the verdict of a change that adds findings.
fn added_findings(report: CheckView, labels: &[&str]) -> Option<String> {
    let is_added =
        |it: &Diagnostic| is_listed(it.severity, report) && !is_doubt(it.rule, it.severity);
    let findings = report.stacks.iter().flat_map(|it| it.diagnostics);
    let added: Vec<_> = findings.filter(|it| is_added(it)).map(|it| it.severity).collect();
    if added.is_empty() {
        return None;
    }

    let stacks = stack_names(report, labels, |_, stack| stack.diagnostics.iter().any(is_added));
    let counts = finding_counts(added.into_iter());
    Some(format!("this change adds {counts} to {}", stacks.unwrap_or_default()))
}

fn doubts_of<'a>(stack: &Checked<'a>) -> impl Iterator<Item = &'a Diagnostic> {
    stack.diagnostics.iter().filter(|it| is_doubt(it.rule, it.severity))
}

/// Returns the sentence about the changed inputs that were not understood, if there are any.
pub(super) fn doubts(report: CheckView, extras: Option<CheckExtras>) -> Option<String> {
    let mut findings = ranked(report, extras);
    findings.retain(|it| is_doubt(it.finding.rule, it.finding.severity));
    join_doubts(findings.iter().map(|it| {
        let doubt = it.mark.map(|mark| mark.facts.doubt.map_paths(|path| masked(it.stack, path)));
        (doubt.unwrap_or_default(), it.finding.message.clone())
    }))
}
