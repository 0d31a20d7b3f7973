//! Finds the errors and warnings that a change introduces.

use std::cell::LazyCell;

use rustc_hash::{FxHashMap, FxHashSet};

use crate::analysis::{self, Request};
use crate::cluster::running::Running;
use crate::deploy::{Inputs, side};
use crate::diagnostic::{Diagnostic, Severity};
use crate::export::Exporter;
use crate::output::{self, Comparison, Introduced};
use crate::plan::diff::{Diff, Outcome};
use crate::rule::{Check, Group, Rule};
use crate::rules;
use crate::source::{Sources, Span};
use crate::stack::environment::Environment;
use crate::swarm::convert::Existing;

/// The rules about changes whose findings are also rows of the table of `diff`.
const IN_TABLE: [&str; 9] = [
    "config-content-changed",
    "job-runs-again",
    "network-change-ignored",
    "orphaned-service",
    "port-held-by-another-service",
    "scale-overwritten",
    "secret-content-changed",
    "service-mode-changed",
    "volume-options-frozen",
];

/// The fields that identify a finding across a change. Its line and the numbers in its message,
/// such as the replicas, can change without making it a new finding.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Identity {
    rule: &'static str,
    severity: Severity,
    service: Option<String>,
    words: String,
}

impl Identity {
    pub(super) fn of(finding: &Diagnostic) -> Self {
        Self {
            rule: finding.rule,
            severity: finding.severity,
            service: finding.service.clone(),
            words: finding.message().replace(|it: char| it.is_ascii_digit(), ""),
        }
    }
}

/// Whether a finding is about a stack, and serious enough for a review.
pub(super) fn is_reviewed(finding: &Diagnostic) -> bool {
    finding.severity >= Severity::Warning
        && rule_of(finding).is_none_or(|rule| rule.group != Group::Inventory)
}

/// Removes the findings that the old stack files have too.
pub(super) fn remove_known(findings: &mut Vec<Diagnostic>, old: &[Identity]) {
    let mut counts: FxHashMap<&Identity, usize> = FxHashMap::default();
    for identity in old {
        *counts.entry(identity).or_default() += 1;
    }
    findings.retain(|finding| match counts.get_mut(&Identity::of(finding)) {
        Some(count) if *count > 0 => {
            *count -= 1;
            false
        }
        _ => true,
    });
}

/// Keeps the findings that a deploy to a running swarm introduces.
///
/// A swarm has no stack files whose findings could be subtracted. A finding is therefore kept if it
/// is about the change itself, a new service or a changed line. A change can also cause a finding on
/// another line, or remove a line. To detect that, both states are exported as stack files and
/// checked, so that whatever an export omits is missing on both sides.
pub(super) fn keep_changed(
    findings: &mut Vec<Diagnostic>,
    diff: &Diff,
    sources: &Sources,
    inputs: &Inputs,
) {
    let line = |span: Span| (span.source, sources.get(span.source).line_of(span.start()));
    let created = diff.changes().filter(|it| it.outcome == Outcome::Create);
    let created: FxHashSet<&str> = created.filter_map(|it| it.key.as_deref()).collect();
    let fields = diff.changes().flat_map(|it| &it.fields);
    let changed: Vec<Span> = fields.filter_map(|it| it.span).collect();
    let lines: FxHashSet<_> = changed.iter().copied().map(line).collect();
    let only_after = LazyCell::new(|| {
        let before = findings_in_export(diff.running.clone(), inputs);
        let after = findings_in_export(side::running(diff.name, diff.specs), inputs);
        &after - &before
    });
    findings.retain(|finding| {
        let has = |kind: fn(&Check) -> bool| rule_of(finding).is_some_and(|it| has_check(it, kind));
        // A snapshot has hashes instead of secrets, so only the new export shows any.
        let is_comparable = !diff.is_empty() && !has(|it| matches!(it, Check::Exposure(_)));
        has(|it| matches!(it, Check::Change(_)))
            || finding.service.as_deref().is_some_and(|it| created.contains(it))
            || lines.contains(&line(finding.span))
            || changed.iter().any(|span| contains(*span, finding.span))
            || is_comparable && only_after.contains(&(finding.rule, finding.service.clone()))
    });
}

/// Exports the stack of `inputs` from a state, and returns the rule and service of each finding.
fn findings_in_export(
    state: Running,
    inputs: &Inputs,
) -> FxHashSet<(&'static str, Option<String>)> {
    let mut sources = inputs.sources.clone();
    let text = Exporter::with_defaults(state).export(&inputs.name, true);
    let request = Request {
        files: &[sources.add("export", text)],
        environment: &Environment::default(),
        existing: &Existing::default(),
        cluster: None,
        inventory: &[],
        ..inputs.request()
    };
    let analysis = analysis::analyze_among(&mut sources, &request, &inputs.deploy.neighbors);
    let findings = analysis.diagnostics.into_iter().filter(is_reviewed);
    findings.map(|it| (it.rule, it.service)).collect()
}

fn contains(outer: Span, inner: Span) -> bool {
    outer.source == inner.source && outer.start() <= inner.start() && inner.end() <= outer.end()
}

/// Describes a finding, whose secrets are already masked, for the report of a comparison.
pub(super) fn describe(
    finding: &Diagnostic,
    sources: &Sources,
    comparison: &Comparison,
) -> Introduced {
    let span = finding.span;
    let (line, column) = output::place(sources, span, span.start());
    Introduced {
        rule: finding.rule,
        severity: finding.severity,
        message: finding.message().to_string(),
        service: finding.service.clone(),
        help: finding.advice().map(ToString::to_string),
        path: sources.get(span.source).name.clone(),
        line,
        column,
        breaks: breaks(finding),
        is_repeated: is_repeated(finding, comparison),
    }
}

/// Whether the deploy is refused or its tasks do not run. That does not follow from a leaked secret,
/// a security risk, a team's policy, or a rule that only the settings make an error.
fn breaks(finding: &Diagnostic) -> bool {
    finding.severity == Severity::Error
        && rule_of(finding).is_some_and(|rule| {
            rule.severity == Severity::Error
                && !matches!(rule.group, Group::Security | Group::Style | Group::Suppressions)
                && rule.id != "secret-file-tracked"
                && !has_check(rule, |it| matches!(it, Check::Exposure(_)))
        })
}

/// Whether the table or the plan of the comparison already says the same.
fn is_repeated(finding: &Diagnostic, comparison: &Comparison) -> bool {
    let Comparison { diff, plan, .. } = comparison;
    let stops = !diff.succeeds() || diff.may_stop().next().is_some();
    if IN_TABLE.contains(&finding.rule) || rules::is_refusal(finding.rule, finding.severity) {
        return stops || finding.severity < Severity::Error;
    }
    let is_placement = |check: &Check| matches!(check, Check::Cluster(_) | Check::Placement(_));
    plan.is_some_and(|plan| !plan.problems().is_empty())
        && rule_of(finding).is_some_and(|rule| has_check(rule, is_placement))
}

fn rule_of(finding: &Diagnostic) -> Option<&'static Rule> {
    rules::find(finding.rule).map(|entry| entry.rule)
}

fn has_check(rule: &Rule, matches: impl Fn(&Check) -> bool) -> bool {
    rule.checks().iter().any(matches)
}
