//! Tells the findings that a change introduces from those that were there before.

use std::cell::LazyCell;

use rustc_hash::{FxHashMap, FxHashSet};

use crate::analysis::contents::running;
use crate::analysis::{self, Judgment, Request};
use crate::cluster::running::Running;
use crate::deploy::Inputs;
use crate::deploy::export::Exporter;
use crate::deploy::old_state::OldState;
use crate::diagnostic::{Diagnostic, Severity};
use crate::plan::diff::{self, Change, Diff, Field};
use crate::rule::Check;
use crate::rules;
use crate::source::{Sources, Span};
use crate::stack::environment::Environment;
use crate::swarm::convert::{Existing, IMAGE_LABEL};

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

/// Records which errors and warnings the old state does not have.
pub(super) fn mark_new(outcome: &mut Judgment, old: &OldState, sources: &Sources, inputs: &Inputs) {
    let Judgment { diff: Some(diff), report, is_new, .. } = outcome else { return };
    let findings = report.diagnostics.iter().zip(is_new);
    let mut findings = findings.filter(|it| it.0.severity >= Severity::Warning).peekable();
    if findings.peek().is_none() {
        return;
    }
    if let Some(stack) = &old.stack {
        let mut counts: FxHashMap<&Identity, usize> = FxHashMap::default();
        for identity in stack.findings() {
            *counts.entry(identity).or_default() += 1;
        }
        for (finding, is_new) in findings {
            let count = counts.get_mut(&Identity::of(finding)).filter(|it| **it > 0);
            *is_new = count.map(|it| *it -= 1).is_none();
        }
    } else {
        let is_caused = caused_by(diff, sources, inputs);
        findings.for_each(|(finding, is_new)| *is_new |= is_caused(finding));
    }
}

/// Returns a test for the findings that a deploy to a running swarm introduces.
///
/// A swarm has no stack files whose findings could be subtracted. A finding therefore counts if it is
/// about a new service or a changed line. A change can also cause a finding on another line, or remove
/// a line. To detect that, both states are exported as stack files and checked, so that whatever an
/// export omits is missing on both sides.
fn caused_by<'a>(
    diff: &'a Diff,
    sources: &'a Sources,
    inputs: &'a Inputs,
) -> impl Fn(&Diagnostic) -> bool {
    let line = |span: Span| (span.source, sources.get(span.source).line_of(span.start()));
    let created = diff.changes().filter(|it| it.outcome == diff::Outcome::Create);
    let created: FxHashSet<&str> = created.filter_map(|it| it.key.as_deref()).collect();
    let fields = diff.changes().flat_map(|it| it.fields.iter().map(move |field| (it, field)));
    let edited = fields.filter(|(change, field)| is_edited(change, field, diff));
    let edited: Vec<Option<Span>> = edited.map(|(_, field)| field.span).collect();
    let is_edit = !(edited.is_empty() && created.is_empty());
    let changed: Vec<Span> = edited.into_iter().flatten().collect();
    let lines: FxHashSet<_> = changed.iter().copied().map(line).collect();
    let only_after = LazyCell::new(|| {
        let before = findings_in_export(diff.running.clone(), inputs);
        let after = findings_in_export(running(diff.name, diff.specs), inputs);
        &after - &before
    });
    move |finding| {
        // A snapshot has hashes instead of secrets, so only the new export shows any.
        let is_comparable = is_edit && !has_check(finding, |it| matches!(it, Check::Exposure(_)));
        finding.service.as_deref().is_some_and(|it| created.contains(it))
            || lines.contains(&line(finding.span))
            || changed.iter().any(|span| span.contains(finding.span))
            || is_comparable && only_after.contains(&(finding.rule, finding.service.clone()))
    }
}

/// Whether a field differs because of the stack file. An image also changes when its tag moves.
fn is_edited(change: &Change, field: &Field, diff: &Diff) -> bool {
    let old = diff.running.services.get(&change.name).map(|it| &it.spec);
    let new = change.key.as_ref().and_then(|key| diff.specs.services.get(key));
    let [old, new] = [old, new].map(|spec| spec.and_then(|it| it.labels.get(IMAGE_LABEL)));
    let is_of_image = field.name == "image" || field.path.contains("Placement.Platforms");
    field.outcome != diff::Outcome::Unknown && (!is_of_image || old != new)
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
    let findings = analysis.diagnostics.into_iter().filter(|it| it.severity >= Severity::Warning);
    findings.map(|it| (it.rule, it.service)).collect()
}

/// Whether the rule of a finding has a check that `matches`.
pub(crate) fn has_check(finding: &Diagnostic, matches: impl Fn(&Check) -> bool) -> bool {
    rules::find(finding.rule).is_some_and(|it| it.rule.checks().iter().any(matches))
}
